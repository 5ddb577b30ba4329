# A coordinator loses the end of its log and restarts before it is fenced. It still leads, and aborts a transaction that has timed
# out: its record takes an offset at which the followers hold another, in the same leader epoch.
# Source: BrokerMetadataPublisher.initializeManagers; TransactionCoordinator.abortTimedOutTransactions.
cluster brokers=3 controllers=3 transaction.state.log.num.partitions=1 transaction.abort.timed.out.transaction.cleanup.interval.ms=1000
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,3
producer pay transactional.id=pay transaction.timeout.ms=40000
transaction begin pay
produce t a from=pay
settle
begin
# A clean restart flushes the first two records.
roll b2
elect preferred
settle
producer ship transactional.id=ship
run until ship transaction=ready
run to 39s
power-loss b2
start b2
run 5s
expect b2 state=starting
expect b2.__transaction_state-0 role=leader leo=3
expect b2.__transaction_state-0@2 key=pay
expect b3.__transaction_state-0@2 key=ship
