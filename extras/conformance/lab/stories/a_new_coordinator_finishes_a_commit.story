# A coordinator crashes after it has decided to commit and before its marker arrives. The next one sends the marker.
cluster brokers=2 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,1
topic t assignment=1
producer p transactional.id=pay transaction.timeout.ms=300000
run until p transaction=ready
consumer reader isolation.level=read_committed
consume t-0 by=reader
transaction begin p
produce t a from=p
run until p acknowledged=1
hold b2>b1:txn-markers
transaction commit p
run until p transaction=ready transaction-state=PrepareCommit
expect t-0 last-stable-offset=0
crash b2
run until p coordinator=1 transaction-state=CompleteCommit
run until reader received=1
kafka-transactions describe-producers t-0
