# Two batches are lost with their connection. librdkafka sends them again in the order of produce().
# Source: rd_kafka_retry_msgq of librdkafka.
cluster brokers=1
topic t assignment=1
producer p client=librdkafka linger.ms=0
produce t a from=p
settle
hold p>b1
produce t b from=p
run 1ms
produce t c from=p
run 1ms
reset p-b1
release all
settle
expect t-0 leo=3
expect t-0@1 key=b
expect t-0@2 key=c
