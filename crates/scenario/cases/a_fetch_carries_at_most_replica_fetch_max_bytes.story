# A follower gets 1 MiB of a partition in each response: two records of 500 KB, and the useless start of a third.
# Source: ReplicationConfigs.REPLICA_FETCH_MAX_BYTES_DEFAULT; LogSegment.read.
cluster brokers=2
topic t assignment=1
produce t k{n} count=6 size=500KB
settle
bandwidth b1 1MiB/s only=network
begin
reassign t-0 replicas=1,2
run until b2.t-0 leo=1..
expect b2.t-0 leo=2 backlog=2MB..2.001MB
label first
run until b2.t-0 leo=3..
expect b2.t-0 leo=4
expect time since=first at=1s..1.01s
