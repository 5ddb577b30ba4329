# What the tools print about the cleaner's settings.
cluster brokers=1 log.cleaner.backoff.ms=500
topic t assignment=1 cleanup.policy=compact segment.ms=100 min.cleanable.dirty.ratio=0.01 delete.retention.ms=500 min.compaction.lag.ms=1 max.compaction.lag.ms=900000 retention.ms=900000 segment.bytes=2000000
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic t
kafka-configs.sh --bootstrap-server localhost:9092 --alter --topic t --add-config cleanup.policy=[compact,delete]
kafka-configs.sh --bootstrap-server localhost:9092 --alter --topic t --add-config cleanup.policy=Compact
kafka-configs.sh --bootstrap-server localhost:9092 --alter --topic t --add-config min.cleanable.dirty.ratio=2
kafka-configs.sh --bootstrap-server localhost:9092 --alter --topic t --add-config min.cleanable.dirty.ratio=half
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic t
# Needs the lab: it goes on after a command that fails.
