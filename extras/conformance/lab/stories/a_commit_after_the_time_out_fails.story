# The coordinator aborts a transaction that has timed out. Its producer is still running, and its commit is refused.
cluster brokers=1 transaction.state.log.num.partitions=1 transaction.abort.timed.out.transaction.cleanup.interval.ms=1000
topic __transaction_state assignment=1
topic t assignment=1
producer p transactional.id=pay transaction.timeout.ms=12000
run until p transaction=ready
consumer reader isolation.level=read_committed
consume t-0 by=reader
transaction begin p
produce t a from=p
run until p acknowledged=1
run until p transaction-state=CompleteAbort
transaction commit p
settle
expect t-0 log=a,abort last-stable-offset=2
transaction abort p
settle
