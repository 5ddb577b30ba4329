# Each retry after REQUEST_TIMED_OUT appends the record again.
# Source: librdkafka 2.15, rd_kafka_handle_Produce_error.
cluster brokers=2
topic t assignment=1,2
producer p client=librdkafka request.timeout.ms=1000 retries=2
produce t a from=p
settle
hold b1>b2:fetch
produce t b from=p
settle
expect p failed=1 error=REQUEST_TIMED_OUT
release all
settle
expect t-0 leo=4 hw=4
# Needs the lab: its `settle` ends once nothing changes, even if a replica is stuck.
