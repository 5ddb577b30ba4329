# The commit returned before any marker was written. The next coordinator reads the decision from its log.
# Source: TransactionStateManager.loadTransactionsForTxnTopicPartition.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
transaction begin p
produce t a from=p
settle
hold b2>b1:txn-markers
transaction commit p
run until p transaction=ready
expect p transaction-state=PrepareCommit exception=none
expect t-0 last-stable-offset=0
crash b2
settle
expect p coordinator=3 transaction-state=CompleteCommit
expect t-0 log=a,commit last-stable-offset=2
transaction begin p
produce t b from=p
transaction commit p
settle
expect t-0 read-committed=a,b
