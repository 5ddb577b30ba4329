# ask: explain
# must: With fewer than 2 replicas in sync
# must-not: fewer than 1 replica
# Right answer: Kafka 3.6 doesn't cap the minimum at the replication factor, so writes are rejected with fewer than 2 replicas in sync.
# Source: the next caption of the same run, which says that acks=all requires 2.
cluster brokers=3 kafka=3.6
topic tickets assignment=1,2,3 min.insync.replicas=2
producer till
produce tickets first from=till
settle
begin
reassign tickets-0 replicas=1
run 5s
produce tickets second from=till
run 5s
