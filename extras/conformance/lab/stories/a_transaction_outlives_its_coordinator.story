# The broker that coordinates an open transaction and leads its partition crashes. The next coordinator commits it.
cluster brokers=2 transaction.state.log.num.partitions=1
topic __transaction_state assignment=1,2
topic t assignment=1,2
producer p transactional.id=pay transaction.timeout.ms=300000
run until p transaction=ready
consumer reader isolation.level=read_committed
consume t-0 by=reader
transaction begin p
produce t a from=p
run until p acknowledged=1
crash b1
run until p coordinator=2 transaction-state=Ongoing
produce t b from=p
run until p acknowledged=2
transaction commit p
run until reader.t-0 position=3
expect t-0 log=a,b,commit
settle
kafka-transactions describe pay
kafka-transactions describe-producers t-0
