# An unclean election loses the marker of a committed transaction. The coordinator calls it complete; the partition keeps it open.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=3
topic t assignment=1,2
producer p transactional.id=pay transaction.timeout.ms=300000
run until p transaction=ready
consumer reader isolation.level=read_committed
consume t-0 by=reader
transaction begin p
produce t a from=p
run until p acknowledged=1
close reader
stop b2
settle
transaction commit p
run until p transaction-state=CompleteCommit
stop b1
settle
start b2
settle
elect unclean t-0
settle
expect t-0 log=a last-stable-offset=0
kafka-transactions list
kafka-transactions find-hanging broker=b2 max-transaction-timeout=0
kafka-transactions abort t-0 start-offset=0
run until t-0 last-stable-offset=2
expect t-0 log=a,abort
