# The partition changes while a proposal is held: INVALID_UPDATE_VERSION, and the leader waits for metadata.
# Source: Partition.handleAlterPartitionError.
cluster brokers=3
topic t assignment=1,2,3
request produce b1 t-0 value=a{n} count=3 as=first
settle
stop b3
settle
hold b1>c1:alter-partition
start b3
# Wait: {"until":"proposed","broker":1}
run 12s
hold c1>b1:metadata
reassign t-0 replicas=1,3,2
run 1s
release b1>c1:alter-partition
run 1s
expect t-0 isr=1,2
release all
run until t-0 isr=1,2,3
settle
