# Records without a key stay on one partition for twice linger.ms, however few bytes they have.
# Source: rd_kafka_msg_sticky_partition of librdkafka. It draws the next partition at random; here they take turns.
cluster brokers=1
topic t assignment=1/1
producer p client=librdkafka
produce t value=a count=3 from=p
settle
expect t-0 leo=3
run 11ms
produce t value=b from=p
settle
expect t-1 leo=1
