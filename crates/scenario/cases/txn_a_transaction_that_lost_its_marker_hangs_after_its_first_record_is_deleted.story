# An unclean election loses an abort marker, so the transaction is open again and its producer's next record is not verified. Deleting
# the first record leaves only that one. It is still the same transaction, for which Kafka promises nothing: no violation of I-52.
# Source: UnifiedLog.hasOngoingTransaction, ProducerStateManager.onLogStartOffsetIncremented; KIP-664.
cluster brokers=3 transaction.state.log.num.partitions=1 transaction.abort.timed.out.transaction.cleanup.interval.ms=1000
topic __transaction_state assignment=3 min.insync.replicas=1
topic t assignment=1,2 min.insync.replicas=1
producer p transactional.id=pay transaction.timeout.ms=10000
settle
transaction begin p
produce t a from=p
settle
stop b2
run 15s
expect t-0 log=a,abort
crash b1
start b2
run 15s
elect unclean t-0
start b1
run 15s
expect t-0 isr=1,2 log=a
settle
produce t b from=p
settle
expect t-0 log=a,b
request delete-records b2 t-0 before=1
settle
expect t-0 log=b last-stable-offset=1
