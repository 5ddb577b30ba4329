# A broker holds at most one replica of a partition. The controller counts all registered brokers, including those that are down.
# Source: StripedReplicaPlacer.throwInvalidReplicationFactorIfTooFewBrokers; ReplicationControlManager.createTopic.
cluster brokers=2
topic orders assignment=1,2
begin
say start "A new topic asks for three replicas on a two-broker cluster." "A broker can hold at most one replica of each partition, as you can see with orders-0."
focus orders-0
run 200ms
topic payments replication-factor=3 as=first
run until first error=INVALID_REPLICATION_FACTOR
print first
say refused "The controller returns INVALID_REPLICATION_FACTOR." "Only two brokers are registered, so the topic isn't created. Older versions report that the replication factor is “larger than available brokers”."
focus controller
expect first message="Unable to replicate the partition 3 time(s): The target replication factor of 3 cannot be reached because only 2 broker(s) are registered or some brokers have all their log directories cordoned."
expect c1 GlobalTopicCount=1
run 200ms
add-broker b3
run until b3 state=running
topic payments replication-factor=3 as=second
settle
say created "With a third broker, the same request succeeds." "The alternative is a lower replication factor. Kafka's internal topics default to 3, so consumer groups fail in the same way on a smaller cluster."
focus payments-0
expect second error=NONE
expect payments-0 isr=1,2,3
run 200ms
stop b3
run until b3 state=down
topic refunds replication-factor=3 as=third
settle
say down "Broker 3 is down, but it still gets a replica of refunds." "Broker 3 counts towards the replication factor because it is still registered. The new partition starts with two replicas in its ISR and waits for the third."
focus refunds-0 b3
expect third error=NONE
expect refunds-0 isr=1,2
describe refunds
run 20ms
---
   0.000000    -- A new topic asks for three replicas on a two-broker cluster.
   0.000418  b1 hears that b2 is at 0 of orders-0 (knew -1)
   0.200000  > topic payments replication-factor=3 as=first
   0.200830  admin has the answer to CreateTopics
   0.200830  > print first
Error while executing topic command : Unable to replicate the partition 3 time(s): The target replication factor of 3 cannot be reached because only 2 broker(s) are registered or some brokers have all their log directories cordoned.
   0.200830    -- The controller returns INVALID_REPLICATION_FACTOR.
   0.400830  > add-broker b3
   0.400830  b3 starts
   0.401246  c1 registers b3, broker epoch 9
   0.413493  c1 unfences b3
   0.413493  > topic payments replication-factor=3 as=second
   0.413954  c1 creates payments with 1 partitions
   0.413954  c1 payments-0: isr none → 2,3,1
   0.413954  c1 payments-0: leader none → b2 in epoch 0, partition epoch 0
   0.414323  admin has the answer to CreateTopics
   0.414575  b3 is follower of payments-0 in epoch 0: leo 0, hw 0
   0.414670  b1 is follower of payments-0 in epoch 0: leo 0, hw 0
   0.414728  b2 is leader of payments-0 in epoch 0: leo 0, hw 0
   0.414728    -- With a third broker, the same request succeeds.
   0.414936  b2 hears that b3 is at 0 of payments-0 (knew -1)
   0.415059  b2 hears that b1 is at 0 of payments-0 (knew -1)
   0.614728  > stop b3
   0.615144  c1 payments-0: isr 2,3,1 → 2,1
   0.615144  c1 fences b3
   0.615477  b3 stops
   0.615477  > topic refunds replication-factor=3 as=third
   0.615938  c1 creates refunds with 1 partitions
   0.615938  c1 refunds-0: isr none → 2,1
   0.615938  c1 refunds-0: leader none → b2 in epoch 0, partition epoch 0
   0.616307  admin has the answer to CreateTopics
   0.616321  b1 is follower of refunds-0 in epoch 0: leo 0, hw 0
   0.616379  b2 is leader of refunds-0 in epoch 0: leo 0, hw 0
   0.616379    -- Broker 3 is down, but it still gets a replica of refunds.
   0.616379  > describe refunds
Topic: refunds	TopicId: xI3bQTYPtARWb9Vf3jzInA	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=1
	Topic: refunds	Partition: 0	Leader: 2	Replicas: 2,1,3	Isr: 2,1	Elr: 	LastKnownElr: 
