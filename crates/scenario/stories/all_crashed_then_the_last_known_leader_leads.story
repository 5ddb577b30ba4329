# When every replica has crashed, the ELR ends up empty. The last known leader is then re-elected, even with unclean election disabled.
# Source: PartitionChangeBuilder.canElectLastKnownLeader; ReplicationControlManager.handleBrokerShutdown; KIP-966. The numbers of recording all_killed_and_the_last_known_leader_leads.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
produce orders.placed a{n} count=2 acks=1
settle
run 6s
expect orders.placed-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=2 hw=2
begin
say start "Three in-sync replicas are about to crash one by one." "A crash leaves the logs on disk, but no clean shutdown file to show that they are complete."
focus orders.placed-0
run 20ms
crash b3
run until orders.placed-0 isr=1,2 max=20s
crash b2
run until orders.placed-0 isr=1 elr=2 max=20s
expect orders.placed-0 leader=1 epoch=0 partition-epoch=2
produce orders.placed c2 acks=1
run until b1.orders.placed-0 leo=3
say one "Broker 1 is alone and has the only copy of c2." "That record was written with acks=1. There are too few in-sync replicas to commit it, so the high watermark stays at 2."
focus orders.placed-0@2
show for 10ms
expect orders.placed-0 hw=2
run 6s
crash b1
run until orders.placed-0 leader=none max=20s
say offline "All brokers are down, and brokers 1 and 2 are eligible leaders." "Both are in the ELR. The controller also remembers that broker 1 was the last leader."
expect orders.placed-0 epoch=1 partition-epoch=3 isr= elr=1,2 last-known-elr=1
describe orders.placed
run 1s
start b3
run until b3 state=running
say three "Broker 3 is starting, but it isn't eligible for election." "It was in neither the ISR nor the ELR."
expect orders.placed-0 leader=none epoch=1 partition-epoch=3
start b2
run until orders.placed-0 elr=1
say two "Broker 2 is back, but it is no longer eligible." "A broker that restarts after a crash is removed from the ELR, because it may have lost records. That leaves only broker 1 in the ELR."
show for 500ms
expect orders.placed-0 leader=none epoch=1 partition-epoch=4 last-known-elr=1
run until b2 state=running
run 1s
expect orders.placed-0 leader=none partition-epoch=4
describe orders.placed
start b1
run until orders.placed-0 elr=
say one-back "Broker 1 is starting, and it isn't eligible either." "Broker 1 has just registered after its crash, so now no replica is known to be complete. The controller doesn't compare logs and only remembers the last leader."
expect orders.placed-0 leader=none epoch=1 partition-epoch=5 last-known-elr=1
run until orders.placed-0 leader=1
say last-known "Broker 1, the last known leader, is elected in epoch 2." "When no replica is eligible, Kafka falls back on the last known leader, even if unclean.leader.election.enable is false."
show until b1.orders.placed-0 role=leader
expect orders.placed-0 epoch=2 partition-epoch=6 isr=1 elr= last-known-elr=
settle
say end "Every record has survived, even c2." "That was down to luck. If broker 1 had lost records in its crash, the other brokers would have truncated them too."
focus orders.placed-0@2
expect orders.placed-0 leader=1 epoch=2 partition-epoch=8 isr=1,2,3 leo=3 hw=3
expect b2.orders.placed-0@2 key=c2 epoch=0
expect b3.orders.placed-0@2 key=c2 epoch=0
run 20ms
---
   0.000000    -- Three in-sync replicas are about to crash one by one.
   0.020000  > crash b3
   0.020000  b3 crashes
   9.227441  c1 orders.placed-0: isr 1,2,3 → 1,2
   9.227441  c1 fences b3
   9.227441  > crash b2
   9.227441  b2 crashes
  17.112441  c1 orders.placed-0: isr 1,2 → 1
  17.112441  c1 orders.placed-0: elr none → 2
  17.112441  c1 fences b2
  17.112441  > produce orders.placed c2 acks=1
  17.117441  producer sends 1 record of orders.placed-0 to b1
  17.117815  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
  17.117815  b1 answers the produce of producer to orders.placed-0: NONE
  17.117815    -- Broker 1 is alone and has the only copy of c2.
  17.118114  producer is told: 1 record acknowledged, from 2 of orders.placed-0
  23.117815  > crash b1
  23.117815  b1 crashes
  30.622441  c1 orders.placed-0: isr 1 → none
  30.622441  c1 orders.placed-0: elr 2 → 1,2
  30.622441  c1 orders.placed-0: leader b1 → none in epoch 1, partition epoch 3
  30.622441  c1 fences b1
  30.622441    -- All brokers are down, and brokers 1 and 2 are eligible leaders.
  30.622441  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
	Topic: orders.placed	Partition: 0	Leader: none	Replicas: 1,2,3	Isr: 	Elr: 1,2	LastKnownElr: 1
  31.622441  > start b3
  31.622441  b3 starts
  31.622857  c1 registers b3, broker epoch 19
  31.623190  b3 is offline of orders.placed-0 in epoch 1: leo 2, hw 2
  31.623190  b3 (follower) orders.placed-0: hw 0 → 2
  31.635104  c1 unfences b3
  31.635104    -- Broker 3 is starting, but it isn't eligible for election.
  31.635104  > start b2
  31.635104  b2 starts
  31.635579  c1 orders.placed-0: elr 1,2 → 1
  31.635579  c1 registers b2, broker epoch 21
  31.635579    -- Broker 2 is back, but it is no longer eligible.
  31.635959  b2 is offline of orders.placed-0 in epoch 1: leo 2, hw 2
  31.635959  b2 (follower) orders.placed-0: hw 0 → 2
  31.648144  c1 unfences b2
  32.648144  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
	Topic: orders.placed	Partition: 0	Leader: none	Replicas: 1,2,3	Isr: 	Elr: 1	LastKnownElr: 1
  32.648144  > start b1
  32.648144  b1 starts
  32.648597  c1 orders.placed-0: elr 1 → none
  32.648597  c1 registers b1, broker epoch 24
  32.648597    -- Broker 1 is starting, and it isn't eligible either.
  32.648959  b1 is offline of orders.placed-0 in epoch 1: leo 3, hw 2
  32.648959  b1 (follower) orders.placed-0: hw 0 → 2
  32.661042  c1 unfences b1
  32.661042  c1 orders.placed-0: isr none → 1
  32.661042  c1 orders.placed-0: leader none → b1 in epoch 2, partition epoch 6, unclean
  32.661042    -- Broker 1, the last known leader, is elected in epoch 2.
  32.661375  b3 is follower of orders.placed-0 in epoch 2: leo 2, hw 2
  32.661404  b1 is leader of orders.placed-0 in epoch 2: leo 3, hw 2
  32.661422  b2 is follower of orders.placed-0 in epoch 2: leo 2, hw 2
  32.661628  b1 hears that b3 is at 2 of orders.placed-0 (knew -1)
  32.661831  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
  32.661840  b1 hears that b2 is at 2 of orders.placed-0 (knew -1)
  32.662084  b1 hears that b3 is at 3 of orders.placed-0 (knew 2)
  32.662084  b1 asks for isr 1 → 1,3 of orders.placed-0
  32.662174  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
  32.662537  c1 orders.placed-0: isr 1 → 1,3
  32.662592  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
  32.662899  b1 has isr 1,3 of orders.placed-0
  32.662899  b1 (leader) orders.placed-0: hw 2 → 3
  33.162287  b3 (follower) orders.placed-0: hw 2 → 3
  33.162926  b2 (follower) orders.placed-0: hw 2 → 3
  33.163344  b1 asks for isr 1,3 → 1,2,3 of orders.placed-0
  33.163797  c1 orders.placed-0: isr 1,3 → 1,2,3
  33.164627    -- Every record has survived, even c2.
