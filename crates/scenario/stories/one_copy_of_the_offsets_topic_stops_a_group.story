# A group depends on its partition of __consumer_offsets. If that partition has a single replica, one broker failure stops the group.
# Source: KafkaApis.getCoordinator; ConsumerCoordinator.poll; AbstractCoordinator.ensureCoordinatorReady.
cluster brokers=3 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1
topic orders assignment=1,2,3
topic __consumer_offsets assignment=3
producer shop
consumer app group.id=billing auto.offset.reset=earliest
subscribe orders by=app
produce orders a{n} count=2 from=shop
run until billing.orders-0 saved=2
settle
begin
say start "While orders has three replicas, __consumer_offsets has one." "The offsets topic was created with offsets.topic.replication.factor=1. It stores the billing group's offsets, so its leader, broker 3, is the group's coordinator."
focus orders-0 __consumer_offsets-0
expect billing coordinator=3
run 200ms
crash b3
run until __consumer_offsets-0 leader=none max=20s
produce orders b{n} count=2 from=shop
run until shop acknowledged=4
run 1s
say gone "Producers keep writing, but the group has no coordinator." "Partition orders-0 still has its leader and two replicas. No other broker has the group's offsets, so consumers can't commit or join."
focus orders-0 b3
expect orders-0 leader=1 isr=1,2 hw=4
expect billing coordinator=none
crash app
start app
run 15s
say stuck "After a restart, the app consumer can't read anything." "It first has to join its group and fetch its offset. But every broker responds to its coordinator lookup with COORDINATOR_NOT_AVAILABLE."
focus app
expect app assigned=none
start b3
run until app assigned=orders-0 max=90s
run until billing.orders-0 saved=4
settle
say back "Broker 3 is back, and app resumes from its last commit." "Raising offsets.topic.replication.factor now would have no effect, because the setting only applies when the topic is created."
focus app __consumer_offsets-0
expect billing coordinator=3
run 200ms
reassign __consumer_offsets-0 replicas=3,1,2
run until __consumer_offsets-0 isr=1,2,3
settle
say cured "A reassignment gives __consumer_offsets three replicas." "Broker 1 or 2 can now take over as coordinator. By default the topic has 50 partitions, and the reassignment plan must list all of them."
focus __consumer_offsets-0
expect __consumer_offsets-0 replicas=3,1,2 reassigning=false
run 20ms
---
   0.000000    -- While orders has three replicas, __consumer_offsets has one.
   0.200000  > crash b3
   0.200000  b3 crashes
   9.979974  c1 orders-0: isr 1,2,3 → 1,2
   9.979974  c1 __consumer_offsets-0: isr 3 → none
   9.979974  c1 __consumer_offsets-0: elr none → 3
   9.979974  c1 __consumer_offsets-0: leader b3 → none in epoch 1, partition epoch 1
   9.979974  c1 fences b3
   9.979974  > produce orders b{n} count=2 from=shop
   9.984974  shop sends 2 records of orders-0 to b1
   9.985348  b1 appends 2..3 of orders-0: leo 4, hw 2, epoch 0
   9.985682  b2 copies 2..3 of orders-0: leo 4, hw 2, epoch 0
   9.986100  b1 hears that b2 is at 4 of orders-0 (knew 2)
   9.986100  b1 (leader) orders-0: hw 2 → 4
   9.986100  b1 answers the produce of shop to orders-0: NONE
   9.986374  app reads orders-0 from 2, position 4
   9.986399  shop is told: 2 records acknowledged, from 2 of orders-0
   9.986512  app fails to commit: RetriableCommitFailedException (COORDINATOR_NOT_AVAILABLE)
  10.486434  b2 (follower) orders-0: hw 2 → 4
  10.986399    -- Producers keep writing, but the group has no coordinator.
  10.986399  > crash app
  10.986399  app crashes
  10.986399  > start app
  10.986399  app starts
  25.986399    -- After a restart, the app consumer can't read anything.
  25.986399  > start b3
  25.986399  b3 starts
  25.986815  c1 __consumer_offsets-0: elr 3 → none
  25.986815  c1 registers b3, broker epoch 17
  25.987148  b3 is follower of orders-0 in epoch 0: leo 2, hw 2
  25.987148  b3 (follower) orders-0: hw 0 → 2
  25.987148  b3 is offline of __consumer_offsets-0 in epoch 1: leo 3, hw 2
  25.987148  b3 (follower) __consumer_offsets-0: hw 0 → 2
  25.987604  b3 copies 2..3 of orders-0: leo 4, hw 4, epoch 0
  25.987604  b3 (follower) orders-0: hw 2 → 4
  25.987857  b1 hears that b3 is at 4 of orders-0 (knew 2)
  25.999062  c1 unfences b3
  25.999062  c1 __consumer_offsets-0: isr none → 3
  25.999062  c1 __consumer_offsets-0: leader none → b3 in epoch 2, partition epoch 3, unclean
  25.999395  b3 is leader of __consumer_offsets-0 in epoch 2: leo 3, hw 3
  25.999395  b3 (leader) __consumer_offsets-0: hw 2 → 3
  26.004395  b3 coordinates group billing, members: 1
  26.488313  b1 asks for isr 1,2 → 1,2,3 of orders-0
  26.488766  c1 orders-0: isr 1,2 → 1,2,3
  26.500400  group billing: app joined
  26.500400  group billing is PreparingRebalance in epoch 1
  71.004395  group billing: app session-expired
  71.004395  group billing is CompletingRebalance in epoch 2
  71.005018  b3 appends 3 of __consumer_offsets-0: leo 4, hw 4, epoch 2
  71.005018  b3 (leader) __consumer_offsets-0: hw 3 → 4
  71.005018  group billing is Stable in epoch 2
  71.005295  app gets orders-0
  71.005918  app starts orders-0 at 2
  71.007152  app reads orders-0 from 2, position 4
  76.005641  b3 appends 4 of __consumer_offsets-0: leo 5, hw 5, epoch 2
  76.005641  b3 (leader) __consumer_offsets-0: hw 4 → 5
  76.005641  group billing has committed 4 of orders-0
  76.005918    -- Broker 3 is back, and app resumes from its last commit.
  76.205918  > reassign __consumer_offsets-0 replicas=3,1,2
  76.206379  c1 __consumer_offsets-0: replicas 3 → 3,1,2
  76.206741  b1 is follower of __consumer_offsets-0 in epoch 2: leo 0, hw 0
  76.206748  admin has the answer to AlterPartitionReassignments
  76.206759  b2 is follower of __consumer_offsets-0 in epoch 2: leo 0, hw 0
  76.207042  b3 hears that b1 is at 0 of __consumer_offsets-0 (knew -1)
  76.207143  b3 hears that b2 is at 0 of __consumer_offsets-0 (knew -1)
  76.207245  b1 copies 0..4 of __consumer_offsets-0: leo 5, hw 5, epoch 2
  76.207245  b1 (follower) __consumer_offsets-0: hw 0 → 5
  76.207432  b2 copies 0..4 of __consumer_offsets-0: leo 5, hw 5, epoch 2
  76.207432  b2 (follower) __consumer_offsets-0: hw 0 → 5
  76.207546  b3 hears that b1 is at 5 of __consumer_offsets-0 (knew 0)
  76.207546  b3 asks for isr 3 → 1,3 of __consumer_offsets-0
  76.207816  b3 hears that b2 is at 5 of __consumer_offsets-0 (knew 0)
  76.207962  c1 __consumer_offsets-0: isr 3 → 1,3
  76.708489  b3 asks for isr 1,3 → 1,2,3 of __consumer_offsets-0
  76.708905  c1 __consumer_offsets-0: isr 1,3 → 1,2,3
  76.710052    -- A reassignment gives __consumer_offsets three replicas.
