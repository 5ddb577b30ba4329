# Records are deleted from under an open transaction. The last stable offset follows the log start, and the abort hides the rest.
cluster brokers=1 transaction.state.log.num.partitions=1
topic __transaction_state assignment=1
topic orders assignment=1
producer pay transactional.id=pay-1
transaction begin pay
produce orders a from=pay
run until pay acknowledged=1
produce orders b from=pay
run until pay acknowledged=2
request produce b1 orders-0 key=plain as=written
settle
expect orders-0 hw=3 last-stable-offset=0
request delete-records b1 orders-0 before=1 as=deleted
settle
expect orders-0 last-stable-offset=1
kafka-transactions describe-producers orders-0
consumer audit isolation.level=read_committed
consume orders-0 from=earliest by=audit
run 2s
expect audit received=0
transaction abort pay
run until audit.orders-0 position=4
expect audit received=1
