# message.timeout.ms ends while the request is in flight. The record is committed later.
# Source: librdkafka 2.15, rd_kafka_ProduceRequest.
cluster brokers=2
topic t assignment=1,2
producer p client=librdkafka message.timeout.ms=4000
produce t a from=p
settle
hold b1>b2:fetch
produce t b from=p
settle
expect p failed=1 error=_MSG_TIMED_OUT
release all
settle
expect t-0 leo=2 hw=2
# Needs the lab: its `settle` ends once nothing changes, even if a replica is stuck.
