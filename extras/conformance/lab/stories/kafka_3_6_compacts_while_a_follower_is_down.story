# The follower copies a log with gaps.
cluster brokers=2 kafka=3.6 log.cleaner.backoff.ms=200
topic t assignment=1,2 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01
settle
stop b2
settle
produce t a value=1
run 1s
produce t a value=2
run 1s
produce t b value=1
run 1s
produce t c value=1
run 1s
start b2
settle
