# A client that still asks for a deleted topic creates it again, empty and with the defaults.
# Source: KafkaApis.getTopicMetadata; ConsumerMetadata.newMetadataRequestBuilder.
cluster brokers=1 auto.create.topics.enable=true
topic orders assignment=1
topic audit assignment=1
producer shop
produce orders o{n} count=2 from=shop
consumer billing
consume orders-0 by=billing
settle
close shop
settle
begin
say start "orders is about to be deleted, but billing still reads it." "The broker has auto.create.topics.enable=true, which is Kafka's default."
focus orders-0 billing
expect billing received=2
run 20ms
delete-topic orders
run 4s
say back "The topic is back, without its records." "The deletion worked. Then billing's fetch failed, it asked where orders is, and that question created a new topic with the default settings."
focus orders-0 billing
expect b1.orders-0 leo=0
run 20ms
close billing
settle
delete-topic orders
run 4s
say gone "With its last client closed, the topic stays deleted." "Stop every client first, or switch automatic creation off. A consumer can also set allow.auto.create.topics=false."
focus b1
kafka-topics.sh --bootstrap-server localhost:9092 --list
expect printed "audit"
run 20ms
