# librdkafka's message.max.bytes is 1,000,000, which is less than the broker accepts.
# Source: librdkafka 2.15, rd_kafka_msg_new0.
cluster brokers=1
topic t assignment=1 min.insync.replicas=1
producer p client=librdkafka
produce t a size=1010000 from=p
produce t b size=990000 from=p
settle
expect p acknowledged=1 failed=1 error=MSG_SIZE_TOO_LARGE
expect t-0 leo=1
