# A compacted log is moved to another directory, and is written to and cleaned there.
cluster brokers=1 log.dirs=/data/1,/data/2 replica.high.watermark.checkpoint.interval.ms=200 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01
produce t a value=1
run 1s
produce t a value=2
run 1s
produce t b value=1
run 1s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1],"log_dirs":["/data/2"]}]}'
run 2s
produce t b value=2
run 1s
produce t c value=1
run 1s
