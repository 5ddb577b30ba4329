# With unclean elections on, the partitions don't wait for the brokers that were last in sync.
# ask: explain
# must: Two partitions have no leader\.\s+Unclean elections are allowed
cluster brokers=3
topic orders assignment=3,2,1/2,1,3 min.insync.replicas=2 unclean.leader.election.enable=true
produce orders w
settle
crash b1
run 15s
crash b2
run 15s
begin
crash b3
run 15s
start b1
run 5s
expect orders-0 leader=1
