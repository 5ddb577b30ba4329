# Two passes of the cleaner, on both replicas.
cluster brokers=2 kafka=3.9 log.cleaner.backoff.ms=200
topic t assignment=1,2 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01 delete.retention.ms=300
produce t a value=1
run 1s
produce t a tombstone=true
run 1s
produce t b value=1
run 1s
produce t c value=1
run 1s
produce t d value=1
run 1s
run 1s
