# Once wrong: A follower throttle of 1 MB/s is set, and the follower copies at full speed. `why` does not mention it.
# Right: the rate applies only to replicas in follower.replication.throttled.replicas, which is empty.
# ask: why logs-0 b2
# must: throttled\.replicas
# must: 1 MB/s, but that has no effect here
cluster brokers=2
topic logs assignment=1
produce logs l{n} count=40 size=1MB
settle
config broker b2 follower.replication.throttled.rate=1000000
begin
reassign logs-0 replicas=1,2
run until b2.logs-0 leo=20
expect time at=0ms..100ms
