# A producer crashes in a transaction. A later record waits behind it until the coordinator aborts it; then the producer returns.
cluster brokers=1 transaction.state.log.num.partitions=1 transaction.abort.timed.out.transaction.cleanup.interval.ms=1000
topic __transaction_state assignment=1
topic t assignment=1
producer p transactional.id=pay transaction.timeout.ms=20000
run until p transaction=ready
consumer reader isolation.level=read_committed
consume t-0 by=reader
transaction begin p
produce t a from=p
run until p acknowledged=1
crash p
request produce b1 t-0 value=plain as=later
run until later error=NONE
expect t-0 hw=2 last-stable-offset=0
run until reader.t-0 position=3
expect t-0 log=a,plain,abort
settle
kafka-transactions describe pay
start p
run until p transaction=ready
