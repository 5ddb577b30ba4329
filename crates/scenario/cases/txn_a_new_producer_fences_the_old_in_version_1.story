# A second producer with the same id aborts the open transaction and ends two epochs further.
# Source: TransactionCoordinator.handleInitProducerId; TransactionManager.maybeFailWithError.
cluster brokers=3 transaction.state.log.num.partitions=1 transaction.version=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
transaction begin p
produce t a from=p
settle
producer q transactional.id=pay
settle
expect q transaction=ready producer-epoch=2
expect t-0@1 control=abort producer-epoch=1
produce t b from=p
settle
expect p error=INVALID_PRODUCER_EPOCH transaction=abortable-error
transaction commit p
expect p exception=InvalidProducerEpochException
transaction abort p
settle
expect p transaction=fatal-error exception=ProducerFencedException
expect t-0 log=a,abort
