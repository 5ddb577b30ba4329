# The leader crashes before it answers. librdkafka's retry is written a second time.
# Source: librdkafka 2.15, rd_kafka_handle_Produce_error.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
producer p client=librdkafka
produce t a from=p
settle
hold b1>b3:fetch
produce t b from=p
run 1s
crash b1
release all
run until t-0 leader=2
settle
expect t-0 leo=3
expect p acknowledged=2 failed=0
