# The first pass only gives a tombstone its deadline. Without new records there is no second pass.
cluster brokers=1 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01 delete.retention.ms=500
produce t a value=1
run 1s
produce t a tombstone=true
run 1s
produce t b value=1
run 1s
run 2s
expect b1.t-0 offsets=1,2
produce t c value=1
run 1s
expect b1.t-0 offsets=2,3 values=b:1,c:1
