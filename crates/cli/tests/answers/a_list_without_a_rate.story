# A replica in the topic's list is not throttled while its broker has no rate for that side.
# ask: why logs-0 b2
# must: is listed in follower\.replication\.throttled\.replicas, but that has no effect
cluster brokers=2
topic logs assignment=1,2 follower.replication.throttled.replicas=*
config broker b2 leader.replication.throttled.rate=1000
begin
produce logs a
run 1s
