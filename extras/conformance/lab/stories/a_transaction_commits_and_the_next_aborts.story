# A read_committed consumer waits at the last stable offset, gets a committed record and skips an aborted one. Each end bumps the epoch.
cluster brokers=1 transaction.state.log.num.partitions=1
topic __transaction_state assignment=1
topic t assignment=1
producer p transactional.id=pay
run until p transaction=ready
consumer reader isolation.level=read_committed
consume t-0 by=reader
transaction begin p
produce t a from=p
run until p acknowledged=1
expect t-0 hw=1 last-stable-offset=0
kafka-transactions list
kafka-transactions describe pay
kafka-transactions describe-producers t-0
transaction commit p
run until reader.t-0 position=2
transaction begin p
produce t b from=p
run until p acknowledged=2
transaction abort p
run until reader.t-0 position=4
settle
expect t-0 log=a,commit,b,abort
expect p transaction-state=CompleteAbort transaction-epoch=2
kafka-transactions describe pay
kafka-transactions describe-producers t-0
