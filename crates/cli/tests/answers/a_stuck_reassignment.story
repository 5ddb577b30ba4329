# The only target replica is down. Source: PartitionReassignmentReplicas.maybeCompleteReassignment.
# ask: why
# must: The reassignment of orders-0 is waiting for broker 3\.
cluster brokers=3
topic orders assignment=3,2
produce orders A
settle
begin
stop b3
run 15s
reassign orders-0 replicas=3
run 60s
expect orders-0 reassigning=true
