# Below min ISR of __transaction_state a commit times out, goes on, and must be called again.
# Source: TransactionStateManager.appendTransactionToLog; TransactionManager.handleCachedTransactionRequestResult.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay max.block.ms=3000
transaction begin p
produce t a from=p
settle
stop b3
settle
transaction commit p
settle
expect p exception=TimeoutException transaction=committing transaction-state=Ongoing
start b3
run until t-0 last-stable-offset=2 max=30s
transaction abort p
expect p exception=IllegalStateException
transaction commit p
expect p exception=none transaction=ready
