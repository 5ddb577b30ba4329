# The unresolved sequence asks for a new epoch after abortTransaction() has queued its requests, so none is requested. The abort
# succeeds, and the producer stays in INITIALIZING.
# Source: TransactionManager.maybeResolveSequences, beginCompletingTransaction, resetTransactionState.
cluster brokers=2 transaction.version=1 transaction.state.log.num.partitions=1
topic __transaction_state assignment=1
topic orders assignment=1,2 min.insync.replicas=2
producer pay transactional.id=pay-1 delivery.timeout.ms=25000 request.timeout.ms=5000
settle
stop b2
run until b2 state=down
transaction begin pay
produce orders lost from=pay
run 1s
transaction abort pay
run until pay failed=1
settle
expect pay exception=none transaction=initializing
transaction begin pay
settle
expect pay exception=IllegalStateException
