# A topic is deleted and recreated. The consumer moves to the end of the new log, and never receives its first records.
# Expected: both say how many records were skipped, and name auto.offset.reset.
# ask: explain
# must: skipped 2 offsets.*auto\.offset\.reset
# must: skipped
# ask: why app
# must: skipped
cluster brokers=3 auto.create.topics.enable=true offsets.topic.num.partitions=1
topic orders assignment=1,2,3
producer shop client=librdkafka
consumer app group.id=billing
subscribe orders by=app
run until billing.orders-0 saved=0
begin
produce orders key=m{n} count=100 rate=20 from=shop
run 3s
delete-topic orders
run 10s
expect orders-0 leo=40
expect app received=98 read-then-lost=60
