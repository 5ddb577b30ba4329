# An unclean election loses the marker of a complete transaction. No time-out ends it; kafka-transactions does.
# Source: TransactionsCommand; KIP-664.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2
topic t assignment=1,3
producer p transactional.id=pay
transaction begin p
produce t a from=p
settle
stop b3
settle
transaction commit p
settle
stop b1
start b3
settle
elect unclean t-0
settle
run 90s
expect p transaction-state=CompleteCommit
expect t-0 log=a hw=1 last-stable-offset=0
kafka-transactions list
expect printed "TransactionalId\tCoordinator\tProducerId\tTransactionState\t" "pay            \t2          \t0         \tCompleteCommit  \t"
kafka-transactions find-hanging topic=t
expect printed "Topic\tPartition\tProducerId\tProducerEpoch\tCoordinatorEpoch\tStartOffset\tLastTimestamp\tDuration(min)\t"
kafka-transactions abort t-0 start-offset=1 as=wrong
print wrong
expect printed "Could not find any open transactions starting at offset 1 on partition t-0"
kafka-transactions abort t-0 start-offset=0
settle
run until answer error=NONE
expect t-0 log=a,abort last-stable-offset=2
