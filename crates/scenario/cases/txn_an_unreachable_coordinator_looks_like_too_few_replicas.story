# A leader that cannot verify a transaction answers NOT_ENOUGH_REPLICAS, whatever its ISR.
# Source: ReplicaManagerTest.testVerificationErrorConversionsTV2.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2
topic t assignment=1,3
producer p transactional.id=pay retries=1
settle
stop b2
settle
transaction begin p
produce t a from=p
settle
expect p error=NOT_ENOUGH_REPLICAS transaction=abortable-error
expect t-0 isr=1,3 leo=0
