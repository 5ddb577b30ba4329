# An open transaction stops the cleaner. Once aborted, its record goes, and replaces nothing.
cluster brokers=1 transaction.state.log.num.partitions=1 log.cleaner.backoff.ms=500
topic __transaction_state assignment=1
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01
producer p transactional.id=pay transaction.timeout.ms=300000
producer plain
run until p transaction=ready
produce t a value=1 from=plain
run 1s
transaction begin p
produce t a value=2 from=p
run 1s
produce t b value=1 from=plain
run 1s
produce t b value=2 from=plain
run 1s
expect b1.t-0 offsets=0,1,2,3
transaction abort p
settle
run 1s
expect b1.t-0 offsets=0,3,4 values=a:1,b:2
