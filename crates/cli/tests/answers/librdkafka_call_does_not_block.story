# From Sentry's self-hosted issue 1321. The only broker comes back with another id. rd_kafka_produce() only queues a record.
# ask: why p
# must: p has a record waiting for metadata about t
# must-not: p is blocked in send\(\)
cluster ids=1001 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
topic t assignment=1001
consumer c group.id=g
subscribe t by=c
producer p client=librdkafka message.timeout.ms=10000
produce t w from=p
run 6s
begin
stop b1001
run 3s
add-broker b1002
run 3s
produce t a from=p
run 3s
