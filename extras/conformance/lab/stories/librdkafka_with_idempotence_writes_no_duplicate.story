# With enable.idempotence=true the new leader recognises librdkafka's retry.
# Source: librdkafka 2.15, rd_kafka_handle_Produce_error.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
producer p client=librdkafka enable.idempotence=true
produce t a from=p
settle
hold b1>b3:fetch
produce t b from=p
# Wait: {"until":"time","for_ms":1000}
crash b1
release all
run until t-0 leader=2
settle
expect t-0 leo=2
expect p acknowledged=2 failed=0
