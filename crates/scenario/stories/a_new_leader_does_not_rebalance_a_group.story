# Group members are assigned partitions rather than brokers, so neither a new leader nor a new coordinator changes who reads what.
# Source: AbstractCoordinator.markCoordinatorUnknown; GroupMetadataManager.onLoaded; KIP-320.
cluster brokers=3 offsets.topic.num.partitions=1
topic orders assignment=1,2,3/2,3,1
topic __consumer_offsets assignment=3,2,1
producer shop
consumer app-1 group.id=billing auto.offset.reset=earliest
consumer app-2 group.id=billing auto.offset.reset=earliest
subscribe orders by=app-1
subscribe orders by=app-2
produce orders a{n} count=2 partition=0 from=shop
produce orders b{n} count=2 partition=1 from=shop
run until billing.orders-1 saved=2
settle
begin
say start "Each member of the group reads one partition." "Consumer app-1 reads orders-0 from broker 1, and app-2 reads orders-1. The group's generation, which counts its rebalances, is 1."
focus orders-0 orders-1
expect billing epoch=1 coordinator=3
run 200ms
crash b1
run 200ms
say crash "The leader of orders-0 is down, but app-1 stays assigned." "Group membership depends on heartbeats to the coordinator, broker 3. That broker is still up, so app-1 keeps the partition."
run until orders-0 leader=2
say elected "Broker 2 is now the leader of orders-0." "The group plays no part in the election and keeps saving its offsets. Consumer app-1 still points at broker 1 until it next refreshes its metadata."
focus orders-0
show until b2.orders-0 role=leader
produce orders a2 partition=0 from=shop
run until app-1 received=3
say same "Consumer app-1 switches to broker 2 and reads a2." "It resumed at offset 2, so no record was read twice. The group's generation is still 1."
focus orders-0@2 app-1
expect app-1 assigned=orders-0 epoch=1
start b1
run until billing.orders-0 saved=3
settle
crash b3
run 200ms
say coordinator "Broker 1 is back, but now the coordinator is down." "Broker 3 has crashed, but both members keep their partitions. They need a coordinator to commit offsets, but not to read."
focus orders-0 __consumer_offsets-0
run until billing coordinator=2 state=Stable
say loaded "Broker 2 is the new coordinator, and nothing is rebalanced." "It now leads __consumer_offsets and has loaded the group from its replica of that log. Both members keep their partitions, and the generation is still 1."
focus orders-0 __consumer_offsets-0
settle
expect billing epoch=1 members=2
close app-2
run until app-1 assigned=orders-0,orders-1
say rebalance "A partition moves only after app-2 has left the group." "The generation is now 2. A group rebalances when members join or leave, subscriptions change or partitions are added, but not when a leader changes."
focus orders-0 orders-1
expect billing epoch=2
settle
---
   0.000000    -- Each member of the group reads one partition.
   0.200000  > crash b1
   0.200000  b1 crashes
   0.400000    -- The leader of orders-0 is down, but app-1 stays assigned.
   4.498365  b3 appends 4 of __consumer_offsets-0: leo 5, hw 4, epoch 0
   4.498437  b3 appends 5 of __consumer_offsets-0: leo 6, hw 4, epoch 0
   4.498654  b2 copies 4 of __consumer_offsets-0: leo 5, hw 4, epoch 0
   4.499038  b3 hears that b2 is at 5 of __consumer_offsets-0 (knew 4)
   4.499327  b2 copies 5 of __consumer_offsets-0: leo 6, hw 4, epoch 0
   4.499711  b3 hears that b2 is at 6 of __consumer_offsets-0 (knew 5)
   7.603278  c1 orders-0: isr 1,2,3 → 2,3
   7.603278  c1 orders-0: leader b1 → b2 in epoch 1, partition epoch 1
   7.603278  c1 orders-1: isr 2,3,1 → 2,3
   7.603278  c1 __consumer_offsets-0: isr 3,2,1 → 3,2
   7.603278  c1 fences b1
   7.603278    -- Broker 2 is now the leader of orders-0.
   7.603278  > produce orders a2 partition=0 from=shop
   7.603611  b3 is follower of orders-0 in epoch 1: leo 2, hw 2
   7.603611  b3 (leader) __consumer_offsets-0: hw 4 → 6
   7.603658  b2 is leader of orders-0 in epoch 1: leo 2, hw 2
   7.609439  shop sends 1 record of orders-0 to b2
   7.609710  b2 appends 2 of orders-0: leo 3, hw 2, epoch 1
   7.622089  b2 hears that b3 is at 2 of orders-0 (knew -1)
   7.622378  b3 copies 2 of orders-0: leo 3, hw 2, epoch 1
   7.622739  b2 hears that b3 is at 3 of orders-0 (knew 2)
   7.622739  b2 (leader) orders-0: hw 2 → 3
   7.622739  b2 answers the produce of shop to orders-0: NONE
   7.622956  shop is told: 1 record acknowledged, from 2 of orders-0
   8.004038  b2 (follower) __consumer_offsets-0: hw 4 → 6
   8.123028  b3 (follower) orders-0: hw 2 → 3
   8.258429  app-1 reads orders-0 from 2, position 3
   8.258429    -- Consumer app-1 switches to broker 2 and reads a2.
   8.258429  > start b1
   8.258429  b1 starts
   8.258882  c1 registers b1, broker epoch 19
   8.259244  b1 is follower of orders-0 in epoch 1: leo 2, hw 2
   8.259244  b1 (follower) orders-0: hw 0 → 2
   8.259244  b1 is follower of orders-1 in epoch 0: leo 2, hw 2
   8.259244  b1 (follower) orders-1: hw 0 → 2
   8.259244  b1 is follower of __consumer_offsets-0 in epoch 0: leo 4, hw 2
   8.259244  b1 (follower) __consumer_offsets-0: hw 0 → 2
   8.259633  b2 hears that b1 is at 2 of orders-0 (knew -1)
   8.259748  b1 copies 4..5 of __consumer_offsets-0: leo 6, hw 6, epoch 0
   8.259748  b1 (follower) __consumer_offsets-0: hw 2 → 6
   8.259967  b1 copies 2 of orders-0: leo 3, hw 3, epoch 1
   8.259967  b1 (follower) orders-0: hw 2 → 3
   8.260049  b3 hears that b1 is at 6 of __consumer_offsets-0 (knew 4)
   8.260356  b2 hears that b1 is at 3 of orders-0 (knew 2)
   8.271327  c1 unfences b1
   8.760553  b3 asks for isr 2,3 → 1,2,3 of __consumer_offsets-0
   8.760969  c1 __consumer_offsets-0: isr 3,2 → 1,2,3
   8.761079  b2 asks for isr 2,3 → 1,2,3 of orders-0
   8.761079  b2 asks for isr 2,3 → 1,2,3 of orders-1
   8.761554  c1 orders-0: isr 2,3 → 1,2,3
   8.762409  c1 orders-1: isr 2,3 → 1,2,3
   9.498365  b3 appends 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   9.498437  b3 appends 7 of __consumer_offsets-0: leo 8, hw 6, epoch 0
   9.498568  b1 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   9.498654  b2 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   9.498869  b3 hears that b1 is at 7 of __consumer_offsets-0 (knew 6)
   9.499038  b3 hears that b2 is at 7 of __consumer_offsets-0 (knew 6)
   9.499038  b3 (leader) __consumer_offsets-0: hw 6 → 7
   9.499072  b1 copies 7 of __consumer_offsets-0: leo 8, hw 6, epoch 0
   9.499327  b2 copies 7 of __consumer_offsets-0: leo 8, hw 6, epoch 0
   9.499373  b3 hears that b1 is at 8 of __consumer_offsets-0 (knew 7)
   9.499711  b3 hears that b2 is at 8 of __consumer_offsets-0 (knew 7)
   9.499711  b3 (leader) __consumer_offsets-0: hw 7 → 8
   9.499711  group billing has committed 3 of orders-0
   9.999576  b1 (follower) __consumer_offsets-0: hw 6 → 8
  10.000000  b2 (follower) __consumer_offsets-0: hw 6 → 8
  10.000000  > crash b3
  10.000000  b3 crashes
  10.200000    -- Broker 1 is back, but now the coordinator is down.
  17.738278  c1 orders-0: isr 1,2,3 → 1,2
  17.738278  c1 orders-1: isr 1,2,3 → 1,2
  17.738278  c1 __consumer_offsets-0: isr 1,2,3 → 1,2
  17.738278  c1 __consumer_offsets-0: leader b3 → b2 in epoch 1, partition epoch 3
  17.738278  c1 fences b3
  17.738640  b1 is follower of __consumer_offsets-0 in epoch 1: leo 8, hw 8
  17.738658  b2 is leader of __consumer_offsets-0 in epoch 1: leo 8, hw 8
  17.743658  b2 coordinates group billing, members: 2
  17.743658    -- Broker 2 is the new coordinator, and nothing is rebalanced.
  17.774093  b2 hears that b1 is at 8 of __consumer_offsets-0 (knew -1)
  18.032658  b2 appends 8 of __consumer_offsets-0: leo 9, hw 8, epoch 1
  18.032992  b1 copies 8 of __consumer_offsets-0: leo 9, hw 8, epoch 1
  18.033381  b2 hears that b1 is at 9 of __consumer_offsets-0 (knew 8)
  18.033381  b2 (leader) __consumer_offsets-0: hw 8 → 9
  18.272079  b2 appends 9 of __consumer_offsets-0: leo 10, hw 9, epoch 1
  18.272413  b1 copies 9 of __consumer_offsets-0: leo 10, hw 9, epoch 1
  18.272413  b1 (follower) __consumer_offsets-0: hw 8 → 9
  18.272802  b2 hears that b1 is at 10 of __consumer_offsets-0 (knew 9)
  18.272802  b2 (leader) __consumer_offsets-0: hw 9 → 10
  18.773136  b1 (follower) __consumer_offsets-0: hw 9 → 10
  18.773136  > close app-2
  18.773502  b2 appends 10 of __consumer_offsets-0: leo 11, hw 10, epoch 1
  18.773859  b1 copies 10 of __consumer_offsets-0: leo 11, hw 10, epoch 1
  18.774248  b2 hears that b1 is at 11 of __consumer_offsets-0 (knew 10)
  18.774248  b2 (leader) __consumer_offsets-0: hw 10 → 11
  18.774541  app-2 gives up orders-1
  18.774907  group billing: app-2 left
  18.774907  group billing is PreparingRebalance in epoch 1
  18.775200  app-2 stops
  19.274582  b1 (follower) __consumer_offsets-0: hw 10 → 11
  19.498441  b2 appends 11 of __consumer_offsets-0: leo 12, hw 11, epoch 1
  19.498775  b1 copies 11 of __consumer_offsets-0: leo 12, hw 11, epoch 1
  19.499164  b2 hears that b1 is at 12 of __consumer_offsets-0 (knew 11)
  19.499164  b2 (leader) __consumer_offsets-0: hw 11 → 12
  19.999498  b1 (follower) __consumer_offsets-0: hw 11 → 12
  21.272709  b2 appends 12 of __consumer_offsets-0: leo 13, hw 12, epoch 1
  21.273043  b1 copies 12 of __consumer_offsets-0: leo 13, hw 12, epoch 1
  21.273432  b2 hears that b1 is at 13 of __consumer_offsets-0 (knew 12)
  21.273432  b2 (leader) __consumer_offsets-0: hw 12 → 13
  21.273712  app-1 gives up orders-0
  21.274692  b2 appends 13 of __consumer_offsets-0: leo 14, hw 13, epoch 1
  21.275026  b1 copies 13 of __consumer_offsets-0: leo 14, hw 13, epoch 1
  21.275026  b1 (follower) __consumer_offsets-0: hw 12 → 13
  21.275415  b2 hears that b1 is at 14 of __consumer_offsets-0 (knew 13)
  21.275415  b2 (leader) __consumer_offsets-0: hw 13 → 14
  21.275415  group billing is Stable in epoch 2
  21.275695  app-1 gets orders-0, orders-1
  21.275695    -- A partition moves only after app-2 has left the group.
  21.276325  app-1 starts orders-0 at 3
  21.276325  app-1 starts orders-1 at 2
  21.775749  b1 (follower) __consumer_offsets-0: hw 13 → 14
