# NOT_LEADER_OR_FOLLOWER does not use up a retry in librdkafka.
# Source: librdkafka 2.15, rd_kafka_handle_Produce_error.
cluster brokers=2
topic t assignment=1,2
producer p client=librdkafka retries=0
produce t a from=p
settle
reassign t-0 replicas=2
settle
produce t b from=p
settle
expect t-0 leader=2 leo=2
expect p acknowledged=2 failed=0
