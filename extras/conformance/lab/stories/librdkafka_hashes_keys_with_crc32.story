# librdkafka's default partitioner takes the CRC-32 of a key.
# Source: librdkafka 2.15, rd_kafka_msg_partitioner_consistent_random.
cluster brokers=1
topic t assignment=1/1/1/1/1
producer p client=librdkafka
produce t alice from=p
produce t bob from=p
produce t carol from=p
produce t dave from=p
produce t erin from=p
produce t frank from=p
settle
expect t-0 leo=2
expect t-1 leo=0
expect t-2 leo=1
expect t-3 leo=2
expect t-4 leo=1
