# With transaction.version=1 a commit does not bump the epoch. The tool then terminates an open transaction, which does.
cluster brokers=1 transaction.state.log.num.partitions=1 transaction.version=1
topic __transaction_state assignment=1
topic t assignment=1
producer p transactional.id=pay
run until p transaction=ready
consumer reader isolation.level=read_committed
consume t-0 by=reader
transaction begin p
produce t a from=p
run until p acknowledged=1
transaction commit p
run until p transaction-state=CompleteCommit
expect p transaction-epoch=0
transaction begin p
produce t b from=p
run until p acknowledged=2
kafka-transactions force-terminate pay as=ended
run until reader.t-0 position=4
settle
transaction commit p
run until p transaction=fatal-error
