# An unclean election loses a transaction's marker. The coordinator has finished with it, so it hangs until an operator aborts it.
# Source: TransactionsCommand.FindHangingTransactionsCommand, AbortTransactionCommand; KIP-664.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=3,2,1
topic orders assignment=1,2
producer pay transactional.id=pay-1 transaction.timeout.ms=10000
producer shop
consumer app isolation.level=read_committed
transaction begin pay
produce orders p1 from=pay
settle
stop b2
settle
begin
say start "Both replicas have p1. Its transaction is open." "Broker 2 has just been stopped, so it will miss what comes next."
focus orders-0 pay
run 20ms
transaction commit pay
run until pay transaction-state=CompleteCommit
say committed "The transaction commits. Only broker 1 has the marker." "With min.insync.replicas=1 that is enough. The coordinator, broker 3, records the transaction as complete."
run 20ms
stop b1
settle
start b2
settle
elect unclean orders-0
settle
consume orders-0 by=app
produce orders o1 from=shop
run until shop acknowledged=1
say reopened "Broker 2 is elected uncleanly. Its log has no marker." "For this leader the transaction is open, and read_committed stops at offset 0."
expect orders-0 leader=2 log=p1,o1 last-stable-offset=0
run 25s
say hanging "The time-out has long passed, and the transaction hangs." "Only the coordinator ends transactions, and it knows of none. kafka-transactions find-hanging compares the two views."
expect app.orders-0 position=0
kafka-transactions find-hanging topic=orders max-transaction-timeout=0
run 20ms
kafka-transactions abort orders-0 start-offset=0
run until app.orders-0 position=3
say aborted "An operator writes an abort marker, and app goes on." "The tool can only abort. So p1 is left out, although its producer was told that it had committed."
expect orders-0 log=p1,o1,abort read-committed=o1
run 20ms
