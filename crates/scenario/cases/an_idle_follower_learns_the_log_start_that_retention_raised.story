# Broker 2 restarts, so its own first retention check is 20 s later than the leader's. It learns the new log start offset from
# its next Fetch response, although nothing else has happened in the partition, and deletes its files at its own check.
# Source: UnifiedLog.deleteOldSegments, ReplicaFetcherThread.processPartitionData.
cluster brokers=2
topic orders assignment=1,2 segment.bytes=1048576 retention.bytes=1000000
produce orders o{n} count=7 size=500KB
run 5s
stop b2
run 15s
start b2
run 9s
expect orders-0 isr=1,2
expect b2.orders-0 log-start=0
run 3s
expect b1.orders-0 log-start=4 size=1.5MB..1.6MB
expect b2.orders-0 log-start=4 size=3.5MB..3.6MB
run 30s
expect b2.orders-0 log-start=4 size=1.5MB..1.6MB
