# The replication factor is the length of each partition's replica list, so only a reassignment can change it.
# Source: ReplicationControlManager.changePartitionReassignment; PartitionReassignmentReplicas; TopicCommand.checkArgs.
cluster brokers=3
topic orders assignment=1
producer shop
produce orders ord-{n} first=1 count=4 from=shop
settle
begin
say start "The orders topic has one replica, but it should have three." "The replication factor isn't a topic setting, so kafka-topics --alter can't change it. It is just the length of each partition's replica list."
focus orders-0
expect orders-0 replicas=1 isr=1 hw=4
run 20ms
reassign orders-0 replicas=1,2,3
run until orders-0 adding=2,3
say adding "A reassignment adds brokers 2 and 3 to the replica list." "The plan lists every replica, including the existing one. The new replicas stay out of the ISR until they have copied the log."
focus orders-0 b2 b3
show until b2.orders-0 role=follower
expect orders-0 leader=1 isr=1 reassigning=true
run until orders-0 reassigning=false
settle
say three "All three replicas are in sync, and the replication factor is 3." "Broker 1 was the leader throughout. Note that min.insync.replicas is still 1, because it is a setting that you have to change separately."
focus orders-0 isr
expect orders-0 leader=1 replicas=1,2,3 isr=1,2,3
expect b2.orders-0 leo=4
expect b3.orders-0 leo=4
describe orders
run 500ms
reassign orders-0 replicas=1,2
run until orders-0 replicas=1,2
settle
say two "A shorter replica list lowers the replication factor to 2." "There is nothing to copy, so the controller removes broker 3 immediately. Each partition has its own list, so a plan must cover every partition."
focus orders-0
expect orders-0 leader=1 isr=1,2 reassigning=false
expect b3 PartitionCount=0
describe orders
run 20ms
---
   0.000000    -- The orders topic has one replica, but it should have three.
   0.020000  > reassign orders-0 replicas=1,2,3
   0.020461  c1 orders-0: replicas 1 → 1,2,3
   0.020461    -- A reassignment adds brokers 2 and 3 to the replica list.
   0.020794  b3 is follower of orders-0 in epoch 0: leo 0, hw 0
   0.020830  admin has the answer to AlterPartitionReassignments
   0.020841  b2 is follower of orders-0 in epoch 0: leo 0, hw 0
   0.021047  b1 hears that b3 is at 0 of orders-0 (knew -1)
   0.021250  b3 copies 0..3 of orders-0: leo 4, hw 4, epoch 0
   0.021250  b3 (follower) orders-0: hw 0 → 4
   0.021259  b1 hears that b2 is at 0 of orders-0 (knew -1)
   0.021503  b1 hears that b3 is at 4 of orders-0 (knew 0)
   0.021503  b1 asks for isr 1 → 1,3 of orders-0
   0.021593  b2 copies 0..3 of orders-0: leo 4, hw 4, epoch 0
   0.021593  b2 (follower) orders-0: hw 0 → 4
   0.021956  c1 orders-0: isr 1 → 1,3
   0.022011  b1 hears that b2 is at 4 of orders-0 (knew 0)
   0.522763  b1 asks for isr 1,3 → 1,2,3 of orders-0
   0.523216  c1 orders-0: isr 1,3 → 1,2,3
   0.524046    -- All three replicas are in sync, and the replication factor is 3.
   0.524046  > describe orders
Topic: orders	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=1
	Topic: orders	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
   1.024046  > reassign orders-0 replicas=1,2
   1.024507  c1 orders-0: isr 1,2,3 → 1,2
   1.024507  c1 orders-0: leader b1 → b1 in epoch 1, partition epoch 4
   1.024507  c1 orders-0: replicas 1,2,3 → 1,2
   1.024876  admin has the answer to AlterPartitionReassignments
   1.024887  b2 is follower of orders-0 in epoch 1: leo 4, hw 4
   1.025285  b3 deletes its replica of orders-0
   1.025578  b1 is leader of orders-0 in epoch 1: leo 4, hw 4
   1.025578    -- A shorter replica list lowers the replication factor to 2.
   1.025578  > describe orders
Topic: orders	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 2	Configs: min.insync.replicas=1
	Topic: orders	Partition: 0	Leader: 1	Replicas: 1,2	Isr: 1,2	Elr: 	LastKnownElr: 
