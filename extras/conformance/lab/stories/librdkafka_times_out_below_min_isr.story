# Below min ISR librdkafka retries until message.timeout.ms is over, and then reports only the time-out.
# Source: librdkafka 2.15, rd_kafka_broker_toppar_msgq_scan.
cluster brokers=2
topic t assignment=1,2 min.insync.replicas=2
producer p client=librdkafka message.timeout.ms=5000
produce t a from=p
settle
stop b2
settle
produce t b from=p
settle
expect p acknowledged=1 failed=1 error=_MSG_TIMED_OUT
expect t-0 leo=1
