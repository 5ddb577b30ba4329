# librdkafka waits topic.metadata.propagation.max.ms, 30 s, for a topic to appear. Then the record fails.
# Source: observed on librdkafka 2.16.
cluster brokers=1 auto.create.topics.enable=false
topic orders assignment=1
delete-topic orders
settle
producer shop client=librdkafka
begin
produce orders A from=shop
run 40s
expect shop failed=1
