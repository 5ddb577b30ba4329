# Brokers 1 and 2 exited long ago.
# ask: explain
# must-not: is shutting down
# ask: why
# must: brokers 1 and 2 are down
# must: Kafka doesn't replace the replicas of a broker that is down
cluster brokers=3
topic orders assignment=1,2,3/2,3,1/3,1,2 min.insync.replicas=2
stop b1
run 10s
stop b2
run 10s
stop b3
run 20s
expect b1 state=down
expect b2 state=down
begin
start b3
run 1s
