# From strimzi-kafka-operator issue 11179. With the controllers' disks the topic is gone, and every broker has halted.
# ask: explain
# must: There is no leader to accept your record
# must-not: on its way|waits for every in-sync replica
cluster brokers=3 controllers=3
topic t assignment=1,2,3
producer p
produce t a from=p
settle
begin
lose-disk c1 c2 c3
run 3s
start c1 c2 c3
run 30s
produce t b from=p
run 5s
