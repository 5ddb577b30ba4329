# transaction.timeout.ms above transaction.max.timeout.ms fails initTransactions().
# Source: TransactionStateManager.validateTransactionTimeoutMs; InitProducerIdHandler.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay transaction.timeout.ms=900001
settle
expect p transaction=fatal-error exception=KafkaException transaction-state=none
