# socket.timeout.ms, not request.timeout.ms, ends librdkafka's wait for an answer.
# Source: librdkafka 2.15, rd_kafka_buf_calc_timeout.
cluster brokers=2
topic t assignment=1,2
producer p client=librdkafka socket.timeout.ms=2000 retries=1
produce t a from=p
settle
hold b1>b2:fetch
produce t b from=p
settle
expect p failed=1 error=_MSG_TIMED_OUT
release all
settle
expect t-0 leo=3 hw=3
# Needs the lab: its `settle` ends once nothing changes, even if a replica is stuck.
