# A commit succeeds while the partition is below its min ISR. The marker is written, and the record read, only when the ISR is back.
cluster brokers=2 transaction.state.log.num.partitions=1
topic __transaction_state assignment=1
topic t assignment=1,2 min.insync.replicas=2
producer p transactional.id=pay transaction.timeout.ms=300000
run until p transaction=ready
consumer reader isolation.level=read_committed
consume t-0 by=reader
transaction begin p
produce t a from=p
run until p acknowledged=1
stop b2
run until b2 state=down
transaction commit p
run until p transaction=ready transaction-state=PrepareCommit
expect t-0 log=a last-stable-offset=0
start b2
run until p transaction-state=CompleteCommit
run until reader.t-0 position=2
