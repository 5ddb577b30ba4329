# The only copy of __transaction_state is lost, so nobody will end an open transaction. The tool finds it and aborts it.
cluster brokers=2 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2
topic t assignment=1
producer p transactional.id=pay
run until p transaction=ready
consumer reader isolation.level=read_committed
consume t-0 by=reader
transaction begin p
produce t a from=p
run until p acknowledged=1
crash p
lose-disk b2
settle
hold b2>c1:forwarding
start b2
run until b2 state=running
release all
run 2s
elect unclean __transaction_state-0
run until __transaction_state-0 leader=2
request produce b1 t-0 value=plain as=later
settle
expect t-0 hw=2 last-stable-offset=0
kafka-transactions list
kafka-transactions describe pay
kafka-transactions find-hanging topic=t max-transaction-timeout=0
kafka-transactions abort t-0 start-offset=1 as=wrong
print wrong
kafka-transactions abort t-0 start-offset=0 as=right
run until reader.t-0 position=3
print right
expect t-0 log=a,plain,abort
kafka-transactions find-hanging topic=t max-transaction-timeout=0
