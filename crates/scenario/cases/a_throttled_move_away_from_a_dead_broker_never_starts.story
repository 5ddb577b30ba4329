# The throttle is a setting of each broker, and the request for it goes to that broker. Without a throttle the move works.
# Source: KafkaAdminClient.incrementalAlterConfigs (ConstantNodeIdProvider); KAFKA-13392.
cluster brokers=3
topic t assignment=1,2
produce t k
settle
crash b2
settle
begin
reassign t-0 replicas=1,3 throttle=1MB/s as=move
# default.api.timeout.ms; the line ends with the last step before it.
expect time at=59s..60.1s
expect move error=not-asked
expect t-0 replicas=1,2 reassigning=false
reassign t-0 replicas=1,3
run until t-0 replicas=1,3
