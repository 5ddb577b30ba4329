# Waiting requests fail when their topic is deleted. Java clients go by its name, and carry on in a new topic of that name.
# Source: ReplicaManager.stopPartitions, getPartitionOrError; KafkaApis.handleProduceRequest; Sender.sendProduceRequest; LogManager.deleteLogs.
cluster brokers=2 auto.create.topics.enable=false
topic t assignment=1,2
producer app
consumer reader auto.offset.reset=earliest
produce t old{n} count=3 from=app
consume t-0 by=reader
settle
begin
hold b2>b1:fetch
run 1s
produce t waiting from=app
request fetch b1 t-0 offset=3 wait=20s as=parked
run 100ms
delete-topic t as=deletion
run 1s
expect deletion error=NONE
expect parked error=UNKNOWN_TOPIC_OR_PARTITION
expect app acknowledged=3 failed=0
expect c1 GlobalTopicCount=0 OfflinePartitionsCount=0
expect b1 PartitionCount=0 renamed-logs=t-0-delete
release all
request produce b1 t-0 key=late as=late
delete-topic t as=again
run 1s
expect late error=UNKNOWN_TOPIC_ID
expect again error=UNKNOWN_TOPIC_OR_PARTITION
topic t assignment=1,2
run until app acknowledged=4
expect t-0@0 key=waiting sequence=3
run until reader.t-0 position=1
run until b1 renamed-logs=none
expect time at=61.1s..61.2s
delete-topic t
run 1s
produce t never from=app
run until app failed=1 max=121s
expect app error=TimeoutException
