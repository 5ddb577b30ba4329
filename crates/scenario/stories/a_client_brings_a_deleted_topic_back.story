# A client that is still using a deleted topic recreates it, empty and with the default settings.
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
say start "The orders topic is about to be deleted while billing reads it." "The broker has auto.create.topics.enable=true, which is Kafka's default."
focus orders-0 billing
expect billing received=2
run 20ms
delete-topic orders
run 4s
say back "The topic is back, but without its records." "The deletion succeeded, but billing requested metadata for orders when its next fetch failed. That request recreated the topic with the default settings."
focus orders-0 billing
expect b1.orders-0 leo=0
run 20ms
close billing
settle
delete-topic orders
run 4s
say gone "Once its last client is closed, the topic stays deleted." "Stop all clients before deleting a topic, or turn off automatic topic creation. Consumers can also set allow.auto.create.topics=false."
focus b1
expect c1 GlobalTopicCount=1
run 20ms
---
   0.000000    -- The orders topic is about to be deleted while billing reads it.
   0.020000  > delete-topic orders
   0.020461  c1 deletes orders
   0.020823  b1 deletes its replica of orders-0
   0.020830  admin has the answer to DeleteTopics
   0.021893  c1 creates orders with 1 partitions
   0.021893  c1 orders-0: isr none → 1
   0.021893  c1 orders-0: leader none → b1 in epoch 0, partition epoch 0
   0.022255  b1 has had topic orders created, because billing asked for it
   0.022255  b1 is leader of orders-0 in epoch 0: leo 0, hw 0
   0.119547  billing resets orders-0: position 2 → 0
   4.020000    -- The topic is back, but without its records.
   4.040000  > close billing
   4.040000  billing stops
   4.040000  > delete-topic orders
   4.040461  c1 deletes orders
   4.040823  b1 deletes its replica of orders-0
   4.040830  admin has the answer to DeleteTopics
   8.040000    -- Once its last client is closed, the topic stays deleted.
