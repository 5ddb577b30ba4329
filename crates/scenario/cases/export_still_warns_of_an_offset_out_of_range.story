# With --export the tool still logs that it has moved the offset into range.
cluster brokers=2 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
begin
kafka-topics.sh --create --topic news --replica-assignment 1
kafka-consumer-groups.sh --reset-offsets --group readers --topic news --to-offset 99 --export --dry-run
expect printed "[1970-01-01 00:00:01,014] WARN New offset (99) is higher than latest offset for topic partition news-0. Value will be set to 0 (org.apache.kafka.tools.OffsetsUtils)" "news,0,0" ""
