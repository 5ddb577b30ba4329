# A voter that cannot reach the leader does not unseat it.
# Source: RaftEventSimulationTest.leadershipWillNotChangeDuringNetworkPartitionIfMajorityStillReachable.
cluster brokers=1 controllers=5 active=3
begin
cut c1-c2
cut c1-c4
cut c1-c5
cut c2-c3
cut c2-c5
run 30s
expect c2 epoch=1
heal all
settle
expect quorum leader=c3 epoch=1
