# The request to create the topic waits, and fails after a minute. A caption says so.
# ask: explain
# must: 10\.000 s .*\n +The request is waiting for a response
# must: 70\.000 s +The request got no response\.\n.*The controllers still have no majority
cluster brokers=3 controllers=3 process.roles=broker,controller
topic tickets assignment=1,2,3 min.insync.replicas=2
begin
crash b2 b3
run 10s
topic refunds partitions=1 replication-factor=3
run 90s
