# An unclean election takes a producer's new epoch out of __transaction_state, so its successor gets the same one. The successor's first
# batch has the sequence of a stored one: it is acknowledged, and never written.
# Source: TransactionCoordinator.handleInitProducerId; ProducerStateEntry.findDuplicateBatch.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=1,2 min.insync.replicas=1
topic t assignment=3
producer pay transactional.id=pay
settle
stop b2
settle
crash pay
start pay
transaction begin pay
produce t a from=pay
settle
expect pay producer-epoch=1 acknowledged=1
crash pay b1
start b2
run 15s
elect unclean __transaction_state-0
start pay
transaction begin pay
produce t b from=pay
settle
expect pay producer-epoch=1 acknowledged=2
expect t-0 log=a
