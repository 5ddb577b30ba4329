# A topic is compacted, loses that policy again, and then has records deleted in the middle of a gap.
cluster brokers=1 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01
produce t a value=1
run 1s
produce t a value=2
run 1s
produce t a value=3
run 1s
produce t b value=1
run 1s
config topic t cleanup.policy=delete
run 1s
request delete-records b1 t-0 before=1
request list-offsets b1 t-0 at=earliest
request list-offsets b1 t-0 at=0
request fetch b1 t-0 offset=1
settle
