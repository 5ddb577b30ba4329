# Broker 2 has a record of a transaction, and is away while its abort marker is written and removed. The producer's
# next commit then covers that record, and a read_committed consumer gets it.
cluster brokers=2 transaction.state.log.num.partitions=1 log.cleaner.backoff.ms=500
topic __transaction_state assignment=1
topic t assignment=1,2 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01 delete.retention.ms=100
producer p transactional.id=pay transaction.timeout.ms=300000
producer plain
run until p transaction=ready
transaction begin p
produce t bad from=p
run 1s
stop b2
settle
transaction abort p
settle
transaction begin p
produce t good from=p
run 1s
transaction commit p
settle
run 1s
produce t x from=plain
run 1s
produce t y from=plain
run 1s
expect b1.t-0 log=good,commit,x,y
start b2
settle
reassign t-0 replicas=2
settle
consumer reader isolation.level=read_committed
consume t-0 by=reader
run 2s
expect reader received=4
