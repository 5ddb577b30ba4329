# librdkafka does not wait for metadata of a partition that was added, where Java's producer does.
# Source: rd_kafka_msg_partitioner of librdkafka; KafkaProducer.waitOnMetadata.
cluster brokers=1
topic t assignment=1
producer rd client=librdkafka
producer java
produce t a from=rd
produce t a from=java
settle
create-partitions t 2 assignment=1
settle
produce t b partition=1 from=rd
produce t b partition=1 from=java
settle
expect rd failed=1 error=_UNKNOWN_PARTITION
expect java acknowledged=2
