# The preferred leader is the first replica in the assignment. After a failure, it regains leadership only through an election, and only if it is in the ISR.
# Source: ReplicationControlManager.electLeaders; PartitionChangeBuilder.electPreferredLeader; the numbers of recording a_crashed_leader_returns_and_is_preferred and recording a_leader_stops_in_good_order.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer order-service
produce orders.placed a0 from=order-service
settle
run 6s
crash b1
settle
produce orders.placed b1 from=order-service
settle
expect orders.placed-0 leader=2 epoch=1 partition-epoch=1 isr=2,3 leo=2 hw=2
begin
say start "Broker 2 has been the leader since broker 1 crashed." "Broker 1 is still the preferred leader, because that role always belongs to the first replica in the assignment, whether it is up or down."
focus orders.placed-0
describe orders.placed
run 20ms
elect preferred orders.placed-0
run 1s
say not-available "The preferred leader isn't in sync, so broker 2 remains leader." "Requesting a preferred election doesn't help at this point. The request fails with PREFERRED_LEADER_NOT_AVAILABLE."
expect orders.placed-0 leader=2 epoch=1 partition-epoch=1
start b1
run until orders.placed-0 isr=1,2,3 max=20s
say follower "Broker 1 is back as a follower." "A broker doesn't regain leadership just by coming back. All three replicas are in sync, but broker 2 is still the leader."
show until b2.orders.placed-0 isr=1,2,3
expect orders.placed-0 leader=2 epoch=1 partition-epoch=2
settle
describe orders.placed
elect preferred orders.placed-0
run until orders.placed-0 leader=1
say elected "Broker 1 is the leader again, in epoch 2." "Broker 1 is in the ISR now, so it has every committed record. Records just written with acks=1 could still be lost."
focus orders.placed-0 b1 epochs preferred
show until b2.orders.placed-0 role=follower
expect orders.placed-0 epoch=2 partition-epoch=3 isr=1,2,3
run until b1.orders.placed-0 role=leader
run until b2.orders.placed-0 role=follower
expect b1.orders.placed-0 epochs=0@0,1@1,2@2
label sent
produce orders.placed c2 from=order-service
run until order-service acknowledged=3
say found "Record c2 is written to broker 1." "The write took two attempts, costing a few milliseconds. The old leader rejected the first with NOT_LEADER_OR_FOLLOWER and named the new leader."
focus orders.placed-0@2 order-service
expect time since=sent at=5ms..20ms
expect orders.placed-0@2 key=c2 epoch=2
elect preferred orders.placed-0
run 1s
expect orders.placed-0 leader=1 epoch=2 partition-epoch=3
say again "The preferred leader already leads, so the epoch stays at 2." "Requesting another preferred election is harmless. It changes nothing and returns ELECTION_NOT_NEEDED."
focus orders.placed-0 epochs preferred
settle
describe orders.placed
run 20ms
---
   0.000000    -- Broker 2 has been the leader since broker 1 crashed.
   0.000000  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
	Topic: orders.placed	Partition: 0	Leader: 2	Replicas: 1,2,3	Isr: 2,3	Elr: 	LastKnownElr: 
   0.020000  > elect preferred orders.placed-0
   0.020830  admin has the answer to ElectLeaders
   1.020000    -- The preferred leader isn't in sync, so broker 2 remains leader.
   1.020000  > start b1
   1.020000  b1 starts
   1.020453  c1 registers b1, broker epoch 16
   1.020815  b1 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   1.020815  b1 (follower) orders.placed-0: hw 0 → 1
   1.021204  b2 hears that b1 is at 1 of orders.placed-0 (knew -1)
   1.021538  b1 copies 1 of orders.placed-0: leo 2, hw 2, epoch 1
   1.021538  b1 (follower) orders.placed-0: hw 1 → 2
   1.021927  b2 hears that b1 is at 2 of orders.placed-0 (knew 1)
   1.032898  c1 unfences b1
   1.522650  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
   1.523125  c1 orders.placed-0: isr 2,3 → 1,2,3
   1.523125    -- Broker 1 is back as a follower.
   1.523505  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
	Topic: orders.placed	Partition: 0	Leader: 2	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
   1.523505  > elect preferred orders.placed-0
   1.523966  c1 orders.placed-0: leader b2 → b1 in epoch 2, partition epoch 3
   1.523966    -- Broker 1 is the leader again, in epoch 2.
   1.524299  b3 is follower of orders.placed-0 in epoch 2: leo 2, hw 2
   1.524328  b1 is leader of orders.placed-0 in epoch 2: leo 2, hw 2
   1.524335  admin has the answer to ElectLeaders
   1.524360  b2 is follower of orders.placed-0 in epoch 2: leo 2, hw 2
   1.524360  > produce orders.placed c2 from=order-service
   1.524552  b1 hears that b3 is at 2 of orders.placed-0 (knew -1)
   1.524778  b1 hears that b2 is at 2 of orders.placed-0 (knew -1)
   1.529360  order-service sends 1 record of orders.placed-0 to b2
   1.529631  b2 answers the produce of order-service to orders.placed-0: NOT_LEADER_OR_FOLLOWER
   1.530521  order-service sends 1 record of orders.placed-0 to b1
   1.530895  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 2
   1.531098  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 2
   1.531229  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 2
   1.531351  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
   1.531647  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
   1.531647  b1 (leader) orders.placed-0: hw 2 → 3
   1.531647  b1 answers the produce of order-service to orders.placed-0: NONE
   1.531946  order-service is told: 1 record acknowledged, from 2 of orders.placed-0
   1.531946    -- Record c2 is written to broker 1.
   1.531946  > elect preferred orders.placed-0
   1.532776  admin has the answer to ElectLeaders
   2.031554  b3 (follower) orders.placed-0: hw 2 → 3
   2.031981  b2 (follower) orders.placed-0: hw 2 → 3
   2.531946    -- The preferred leader already leads, so the epoch stays at 2.
   2.531946  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
	Topic: orders.placed	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
