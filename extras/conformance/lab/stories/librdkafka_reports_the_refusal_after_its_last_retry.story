# When its retries are used up, librdkafka reports the broker's error.
# Source: librdkafka 2.15, rd_kafka_handle_Produce_error.
cluster brokers=2
topic t assignment=1,2 min.insync.replicas=2
producer p client=librdkafka message.send.max.retries=2
produce t a from=p
settle
stop b2
settle
produce t b from=p
settle
expect p acknowledged=1 failed=1 error=NOT_ENOUGH_REPLICAS
