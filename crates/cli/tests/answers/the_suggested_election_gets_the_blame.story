# ask: why
# must: One record was lost because brokers 1 and 2 lost
# must-not: unclean election chose
# ask: why producer
# must: The record was lost 35 s ago
# must-not: flushed to disk
# Both copies were gone 25 s before the election.
cluster brokers=3
topic parcels assignment=1,2,3 min.insync.replicas=2
begin
stop b3
run 5s
produce parcels A
settle
lose-disk b1 b2
run 15s
start b3
run 10s
elect unclean
run 10s
