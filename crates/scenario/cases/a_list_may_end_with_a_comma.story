# Kafka ignores the empty item. Source: GetOffsetShell, String.split; observed on 4.3.1.
cluster brokers=1
topic orders assignment=1/1
topic pay assignment=1
begin
kafka-get-offsets --topic-partitions orders:0,
expect printed orders:0:0
