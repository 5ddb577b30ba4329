# Kafka's own commands refuse to rewind or delete a group that has a member, and do both once it has left.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=1
topic orders assignment=1
request produce b1 orders-0 key=a{n} count=3
consumer a group.id=billing group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
begin
subscribe orders by=a
run until a received=3
commit by=a
run until billing.orders-0 saved=3
kafka-consumer-groups.sh --bootstrap-server localhost:9092 --reset-offsets --group billing --topic orders --shift-by -2 --execute
expect printed-line "Error: Assignments can only be reset if the group 'billing' is inactive, but the current state is Stable."
kafka-consumer-groups.sh --bootstrap-server localhost:9092 --delete --group billing
expect printed-line "Error: Deletion of some consumer groups failed:"
close a
run until billing state=Empty
kafka-consumer-groups.sh --bootstrap-server localhost:9092 --reset-offsets --group billing --topic orders --shift-by -5 --execute
expect billing.orders-0 saved=0 lag=3
kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group billing
expect printed-line "Consumer group 'billing' has no active members."
kafka-consumer-groups.sh --bootstrap-server localhost:9092 --delete --group billing
expect printed "Deletion of requested consumer groups ('billing') was successful."
kafka-consumer-groups.sh --bootstrap-server localhost:9092 --list
expect printed ""
