# The call is retried for the deleted topic until max.block.ms is over. The other offset is pending meanwhile.
# Source: KafkaApis.handleTxnOffsetCommitRequest; TransactionManager.TxnOffsetCommitHandler.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 transaction.state.log.num.partitions=1 auto.create.topics.enable=false
topic __consumer_offsets assignment=1
topic __transaction_state assignment=1
topic orders assignment=1
topic refunds assignment=1
request produce b1 refunds-0 key=r
consumer a group.id=billing auto.offset.reset=earliest enable.auto.commit=false
producer writer transactional.id=writer-1 max.block.ms=3000
consume orders-0 by=a
consume refunds-0 by=a
run until a received=1
settle
delete-topic orders
run 1s
transaction begin writer
transaction offsets writer of=a
run 4s
expect writer exception=TimeoutException
expect billing.refunds-0 pending=1 saved=-1
