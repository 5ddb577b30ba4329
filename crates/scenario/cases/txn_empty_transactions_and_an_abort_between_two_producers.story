# Transactions without records reach no coordinator. Then two producers interleave, and the later one commits first.
cluster brokers=1 transaction.state.log.num.partitions=1
topic __transaction_state assignment=1
topic orders assignment=1
producer early transactional.id=early-1
run until early transaction=ready
producer late transactional.id=late-1
run until late transaction=ready
transaction begin early
transaction commit early
transaction begin early
transaction abort early
settle
expect early exception=none producer-epoch=0 transaction-state=Empty
transaction begin early
produce orders a from=early
run until early acknowledged=1
transaction begin late
produce orders b from=late
transaction commit late
settle
expect orders-0 log=a,b,commit last-stable-offset=0
kafka-transactions list
transaction abort early
settle
expect orders-0 log=a,b,commit,abort last-stable-offset=4
expect early producer-epoch=1 transaction-state=CompleteAbort
kafka-transactions describe-producers orders-0
