# A request that waited in a paused leader is refused when it wakes, and its broker takes it to the successor.
# Source: QuorumController.renounce, NodeToControllerRequestThread.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
pause c1
topic u assignment=1 as=creation
run 6s
expect c1 role=leader
expect creation error=waiting
resume c1
settle
expect c1 role=follower
expect creation error=NONE
expect t-0 leader=1 partition-epoch=0
