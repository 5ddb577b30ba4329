# A second producer with the same transactional.id aborts the open transaction. The first cannot commit any more.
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
producer q transactional.id=pay
run until q transaction=ready
expect t-0 log=a,abort
transaction commit p
run until p transaction=fatal-error
transaction begin q
produce t b from=q
run until q acknowledged=1
transaction commit q
run until reader.t-0 position=4
settle
kafka-transactions describe pay
