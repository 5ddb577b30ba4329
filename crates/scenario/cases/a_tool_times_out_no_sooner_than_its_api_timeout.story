# A throttle cannot be set on a broker that is down. The tool gives up after default.api.timeout.ms, 60 s, and not before.
# Source: KafkaAdminClient.TimeoutProcessor; KAFKA-13392.
cluster brokers=4
topic orders assignment=3,1,2
crash b3
run until orders-0 leader=1
begin
kafka-reassign-partitions.sh --execute --throttle 50000000 --reassignment-json-file '{"partitions":[{"topic":"orders","partition":0,"replicas":[4,1,2]}]}'
expect time at=60s..62s
