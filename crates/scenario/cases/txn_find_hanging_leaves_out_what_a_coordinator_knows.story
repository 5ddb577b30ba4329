# Of two open transactions only the one without a coordinator hangs. The other is ended through its coordinator.
# Source: TransactionsCommand.filterHangingTransactions; FenceProducersHandler.
cluster brokers=3 transaction.state.log.num.partitions=1 transaction.partition.verification.enable=false
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
request produce b1 t-0 key=x producer-id=7 transactional=true timestamp=5
settle
kafka-transactions describe-producers t-0
expect printed "ProducerId\tProducerEpoch\tLatestCoordinatorEpoch\tLastSequence\tLastTimestamp\tCurrentTransactionStartOffset\t" "7         \t0            \t-1                    \t0           \t5            \t0                            \t"
transaction begin p
produce t a from=p
settle
kafka-transactions find-hanging broker=b1 max-transaction-timeout=0
expect printed "Topic\tPartition\tProducerId\tProducerEpoch\tCoordinatorEpoch\tStartOffset\tLastTimestamp\tDuration(min)\t" "t    \t0        \t7         \t0            \t-1              \t0          \t5            \t0            \t"
kafka-transactions force-terminate pay
settle
expect p transaction-state=Empty transaction-epoch=2
expect t-0 log=x,a,abort last-stable-offset=0
kafka-transactions describe other
expect printed "Failed to describe transaction state of transactional-id `other`: DescribeTransactions request for transactionalId `other` failed because the ID could not be found. Enable debug logging for additional detail."
