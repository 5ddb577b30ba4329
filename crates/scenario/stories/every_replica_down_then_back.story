# When every replica is stopped, the partition is offline. Only a replica from the ISR or the ELR can become its leader again.
# Source: PartitionChangeBuilder.electLeader, populateTargetElr; KIP-966. Recording stopped_one_by_one_and_started_again.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
produce orders.placed a{n} count=2 acks=1
settle
run 6s
expect orders.placed-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=2 hw=2
begin
say start "Three in-sync replicas are about to be stopped one by one." "A broker that shuts down cleanly leaves a file on its disk to show that no data is missing."
focus orders.placed-0
run 20ms
stop b3
run until b3 state=down
say two "Broker 3 is out of the ISR." "Broker 3 has only just stopped, and the leader doesn't know yet. The two remaining members are just enough to satisfy min.insync.replicas."
expect orders.placed-0 leader=1 epoch=0 partition-epoch=1 isr=1,2 elr=
run 20ms
stop b2
run until b2 state=down
say one "Broker 2 has left the ISR, but can still be elected." "It is now an eligible leader replica (ELR). Nothing more can be committed while the ISR is too small, so broker 2 is guaranteed to have every committed record."
expect orders.placed-0 leader=1 epoch=0 partition-epoch=2 isr=1 elr=2
request produce b1 orders.placed-0 value=refused acks=all as=all
run until all error=NOT_ENOUGH_REPLICAS
expect all base-offset=-1
request produce b1 orders.placed-0 value=c2 acks=1 as=one
run until one error=NONE
expect one base-offset=2
expect orders.placed-0 leo=3 hw=2
say frozen "Record A (acks=all) is rejected, and B (acks=1) isn't committed." "Broker 1 is the only member of the ISR, and it has B. But with too few in-sync replicas, the high watermark stays at 2."
focus orders.placed-0@2 high-watermark
describe orders.placed
run 6s
stop b1
run until b1 state=down
say offline "The partition has no leader." "The ISR is empty. Brokers 1 and 2 are eligible for election, and the controller remembers which broker was the last leader."
expect orders.placed-0 leader=none epoch=1 partition-epoch=3 isr= elr=1,2 last-known-elr=1
describe orders.placed
run 10s                                 # the old sessions end, so that the brokers can register at once
start b3
run until b3 state=running
run 1s
say three "Broker 3 is up, but it can't be elected." "It is neither in sync nor eligible. It is only missing B, which was never committed, but the controller has no way of knowing that."
expect orders.placed-0 leader=none epoch=1 partition-epoch=3
start b2
run until orders.placed-0 leader=2
say leads "Broker 2 is eligible, so it becomes the leader." "It shut down cleanly, so it has every committed record. Record B was never committed and is now lost."
show until b2.orders.placed-0 role=leader
expect orders.placed-0 epoch=2 elr=1 last-known-elr=
run until orders.placed-0 isr=2,3
expect orders.placed-0 leader=2 epoch=2 partition-epoch=5 elr=
run until b2.orders.placed-0 role=leader
expect b2.orders.placed-0 leo=2 epochs=0@0,2@2
describe orders.placed
run 20ms
start b1
run until b1.orders.placed-0 leo=2
say cut "Broker 1 comes back and truncates B." "That record was written with acks=1 and existed only on broker 1. If that broker had been started first, it would have become the leader and kept B."
run until orders.placed-0 isr=1,2,3
settle
expect orders.placed-0 leader=2 epoch=2 partition-epoch=6 elr= leo=2 hw=2
expect b1.orders.placed-0 leo=2 hw=2
run 20ms
---
   0.000000    -- Three in-sync replicas are about to be stopped one by one.
   0.020000  > stop b3
   0.020416  c1 orders.placed-0: isr 1,2,3 → 1,2
   0.020416  c1 fences b3
   0.020749  b3 stops
   0.020749    -- Broker 3 is out of the ISR.
   0.040749  > stop b2
   0.041224  c1 orders.placed-0: isr 1,2 → 1
   0.041224  c1 orders.placed-0: elr none → 2
   0.041224  c1 fences b2
   0.041604  b2 stops
   0.041604    -- Broker 2 has left the ISR, but can still be elected.
   0.041604  > request produce b1 orders.placed-0 value=refused acks=all as=all
   0.041604  admin sends 1 record of orders.placed-0 to b1
   0.041923  b1 answers the produce of admin to orders.placed-0: NOT_ENOUGH_REPLICAS
   0.042178  admin has the answer to Produce
   0.042178  > request produce b1 orders.placed-0 value=c2 acks=1 as=one
   0.042178  admin sends 1 record of orders.placed-0 to b1
   0.042497  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.042497  b1 answers the produce of admin to orders.placed-0: NONE
   0.042752  admin has the answer to Produce
   0.042752    -- Record A (acks=all) is rejected, and B (acks=1) isn't committed.
   0.042752  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
	Topic: orders.placed	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1	Elr: 2	LastKnownElr: 
   6.042752  > stop b1
   6.043205  c1 lets b1 shut down
   6.043205  c1 orders.placed-0: isr 1 → none
   6.043205  c1 orders.placed-0: elr 2 → 1,2
   6.043205  c1 orders.placed-0: leader b1 → none in epoch 1, partition epoch 3
   6.043567  b1 is offline of orders.placed-0 in epoch 1: leo 3, hw 2
   6.094020  c1 fences b1
   6.094382  b1 stops
   6.094382    -- The partition has no leader.
   6.094382  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
	Topic: orders.placed	Partition: 0	Leader: none	Replicas: 1,2,3	Isr: 	Elr: 1,2	LastKnownElr: 1
   9.227441  c1 fences b2
   9.237441  c1 fences b3
  15.997441  c1 fences b1
  16.094382  > start b3
  16.094382  b3 starts
  16.094798  c1 registers b3, broker epoch 23
  16.095131  b3 is offline of orders.placed-0 in epoch 1: leo 2, hw 2
  16.095131  b3 (follower) orders.placed-0: hw 0 → 2
  16.107045  c1 unfences b3
  17.107045    -- Broker 3 is up, but it can't be elected.
  17.107045  > start b2
  17.107045  b2 starts
  17.107520  c1 registers b2, broker epoch 25
  17.107900  b2 is offline of orders.placed-0 in epoch 1: leo 2, hw 2
  17.107900  b2 (follower) orders.placed-0: hw 0 → 2
  17.120085  c1 unfences b2
  17.120085  c1 orders.placed-0: isr none → 2
  17.120085  c1 orders.placed-0: elr 1,2 → 1
  17.120085  c1 orders.placed-0: leader none → b2 in epoch 2, partition epoch 4
  17.120085    -- Broker 2 is eligible, so it becomes the leader.
  17.120418  b3 is follower of orders.placed-0 in epoch 2: leo 2, hw 2
  17.120465  b2 is leader of orders.placed-0 in epoch 2: leo 2, hw 2
  17.120779  b2 hears that b3 is at 2 of orders.placed-0 (knew -1)
  17.120779  b2 asks for isr 2 → 2,3 of orders.placed-0
  17.121254  c1 orders.placed-0: isr 2 → 2,3
  17.121254  c1 orders.placed-0: elr 1 → none
  17.121254  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=2
	Topic: orders.placed	Partition: 0	Leader: 2	Replicas: 1,2,3	Isr: 2,3	Elr: 	LastKnownElr: 
  17.141254  > start b1
  17.141254  b1 starts
  17.141707  c1 registers b1, broker epoch 29
  17.142069  b1 is follower of orders.placed-0 in epoch 2: leo 3, hw 2
  17.142069  b1 (follower) orders.placed-0: hw 0 → 2
  17.142792  b1 truncates orders.placed-0: leo 3 → 2
  17.142792    -- Broker 1 comes back and truncates B.
  17.143181  b2 hears that b1 is at 2 of orders.placed-0 (knew -1)
  17.154152  c1 unfences b1
  17.643904  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
  17.644379  c1 orders.placed-0: isr 2,3 → 1,2,3
