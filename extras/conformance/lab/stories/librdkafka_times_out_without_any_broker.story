# produce() does not block without metadata, so all records time out together.
# Source: librdkafka 2.15, rd_kafka_topic_scan_all.
cluster brokers=1
topic t assignment=1 min.insync.replicas=1
stop b1
producer p client=librdkafka message.timeout.ms=6000
produce t key=k{n} count=4 from=p
settle
expect p failed=4 error=_MSG_TIMED_OUT
