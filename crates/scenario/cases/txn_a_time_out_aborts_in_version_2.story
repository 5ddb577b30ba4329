# The coordinator aborts at its first check after the time-out, under the next epoch.
# Source: TransactionCoordinatorTest.shouldAbortExpiredTransactionsInOngoingStateAndBumpEpoch.
cluster brokers=3 transaction.state.log.num.partitions=1 transaction.version=2
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay transaction.timeout.ms=15000
transaction begin p
produce t a from=p
settle
label opened
run until p transaction-state=PrepareAbort max=30s
expect time at=14s..25s since=opened
expect p transaction-epoch=1
settle
transaction commit p
settle
expect p transaction=fatal-error exception=InvalidTxnStateException
expect t-0 log=a,abort last-stable-offset=2
