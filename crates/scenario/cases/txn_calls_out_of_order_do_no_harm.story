# A call in the wrong state throws IllegalStateException. An abort fails the records that were not sent.
# Source: TransactionManager.transitionTo, maybeAddPartition; Sender.maybeSendAndPollTransactionalRequest.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
transaction commit p
produce t x from=p
settle
expect p exception=IllegalStateException error=IllegalStateException transaction=ready
transaction begin p
produce t y from=p
transaction abort p
settle
expect p exception=none error=TransactionAbortedException transaction-state=CompleteAbort producer-epoch=1
expect t-0 leo=0
