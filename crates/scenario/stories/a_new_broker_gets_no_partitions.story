# Kafka doesn't move replicas to a broker that joins the cluster. The broker only gets replicas from a reassignment or from new partitions.
# Source: Kafka's documentation, "Expanding your cluster"; ReplicationControlManager.maybeBalancePartitionLeaders.
cluster brokers=2
topic orders assignment=1,2/2,1
producer shop
produce orders a{n} count=2 partition=0 from=shop
produce orders b{n} count=2 partition=1 from=shop
settle
begin
say start "Two brokers hold all the replicas, and a third is joining." "Each broker is the leader of one partition of orders and a follower of the other."
focus orders-0 orders-1
run 200ms
add-broker b3
run until b3 state=running
settle
say joined "Broker 3 is running, but it has no replicas." "The controller only places replicas when it creates a partition. It never moves existing replicas on its own."
focus b3
expect b3 PartitionCount=0
expect c1 ActiveBrokerCount=3
# leader.imbalance.check.interval.seconds is 300
run 310s
say later "Five minutes later, broker 3 is still empty." "The controller's periodic leader check has run, but it only moves leadership back to preferred replicas. Broker 3 isn't in any partition's replica list."
focus b3
expect b3 PartitionCount=0 LeaderCount=0
expect orders-0 replicas=1,2
expect orders-1 replicas=2,1
run 200ms
reassign orders-1 replicas=3,1
run until orders-1 replicas=3,1 reassigning=false
settle
say moved "After a reassignment, broker 3 is the leader of orders-1." "An operator assigned the partition to brokers 3 and 1, and broker 3 copied the log. You can get a suggested plan from kafka-reassign-partitions --generate."
focus orders-1 b3
expect orders-1 leader=3 isr=1,3
expect b3.orders-1 leo=2
expect b3 PartitionCount=1 LeaderCount=1
describe orders
run 20ms
---
   0.000000    -- Two brokers hold all the replicas, and a third is joining.
   0.200000  > add-broker b3
   0.200000  b3 starts
   0.200416  c1 registers b3, broker epoch 11
   0.212663  c1 unfences b3
   0.213043    -- Broker 3 is running, but it has no replicas.
 310.213043    -- Five minutes later, broker 3 is still empty.
 310.413043  > reassign orders-1 replicas=3,1
 310.413504  c1 orders-1: replicas 2,1 → 3,1,2
 310.413837  b3 is follower of orders-1 in epoch 0: leo 0, hw 0
 310.413873  admin has the answer to AlterPartitionReassignments
 310.414198  b2 hears that b3 is at 0 of orders-1 (knew -1)
 310.414487  b3 copies 0..1 of orders-1: leo 2, hw 2, epoch 0
 310.414487  b3 (follower) orders-1: hw 0 → 2
 310.414848  b2 hears that b3 is at 2 of orders-1 (knew 0)
 310.414848  b2 asks for isr 1,2 → 1,2,3 of orders-1
 310.415323  c1 orders-1: isr 2,1 → 1,3
 310.415323  c1 orders-1: leader b2 → b3 in epoch 1, partition epoch 2
 310.415323  c1 orders-1: replicas 3,1,2 → 3,1
 310.415656  b3 is leader of orders-1 in epoch 1: leo 2, hw 2
 310.415685  b1 is follower of orders-1 in epoch 1: leo 2, hw 2
 310.415703  b2 deletes its replica of orders-1
 310.415703    -- After a reassignment, broker 3 is the leader of orders-1.
 310.415703  > describe orders
Topic: orders	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 2	ReplicationFactor: 2	Configs: min.insync.replicas=1
	Topic: orders	Partition: 0	Leader: 1	Replicas: 1,2	Isr: 1,2	Elr: 	LastKnownElr: 
	Topic: orders	Partition: 1	Leader: 3	Replicas: 3,1	Isr: 1,3	Elr: 	LastKnownElr: 
 310.415986  b3 hears that b1 is at 2 of orders-1 (knew -1)
