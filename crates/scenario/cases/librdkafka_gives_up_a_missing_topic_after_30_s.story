# librdkafka fails a record for a missing topic after about 30 s, before its message.timeout.ms.
# Source: observed on Kafka 4.3.1 with librdkafka 2.16.2.
cluster brokers=1 auto.create.topics.enable=false
topic gone assignment=1
delete-topic gone
settle
producer p client=librdkafka message.timeout.ms=45000
produce gone a from=p
run 38s
expect p failed=1 error=UNKNOWN_TOPIC_OR_PART
