# Three records that each fit max.message.bytes fail together, because they share a batch.
# Source: librdkafka 2.15, rd_kafka_handle_Produce_error.
cluster brokers=1
topic t assignment=1 max.message.bytes=50000
producer p client=librdkafka linger.ms=200
produce t a from=p
settle
produce t key=k{n} count=3 size=20KB from=p
settle
expect p acknowledged=1 failed=3 error=MSG_SIZE_TOO_LARGE
expect t-0 leo=1
