# The least lag holds the cleaner back. The greatest rolls segments, and overrides the dirty ratio.
cluster brokers=1 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01 min.compaction.lag.ms=600000
produce t a value=1
run 1s
produce t a value=2
run 1s
produce t a value=3
run 1s
expect b1.t-0 offsets=0,1,2
kafka-configs.sh --bootstrap-server localhost:9092 --alter --topic t --add-config max.compaction.lag.ms=500
config topic t min.compaction.lag.ms=0 max.compaction.lag.ms=500 min.cleanable.dirty.ratio=1 segment.ms=600000
run 1s
expect b1.t-0 offsets=1,2
produce t z
run 1s
expect b1.t-0 offsets=2,3
# Needs the lab: it goes on after a command that fails.
