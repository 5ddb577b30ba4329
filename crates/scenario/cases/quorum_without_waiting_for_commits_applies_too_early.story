# Without waiting for the high watermark, brokers apply what only the leader has.
# Source: KafkaRaftClient.updateListenersProgress.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
rule only-committed-is-applied off
crash c2 c3
run 1s
expect finding Q-04
