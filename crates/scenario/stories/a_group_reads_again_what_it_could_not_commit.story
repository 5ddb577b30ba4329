# Fetches and offset commits go to different partitions. If only the commits fail, the problem goes unnoticed until a member restarts.
# Source: CoordinatorRuntime; ConsumerCoordinator.maybeAutoCommitOffsetsAsync, initWithCommittedOffsetsIfNeeded.
cluster brokers=3 offsets.topic.num.partitions=1
topic orders assignment=1,2
topic __consumer_offsets assignment=3
producer shop
consumer app-1 group.id=billing auto.offset.reset=earliest session.timeout.ms=10000
consumer app-2 group.id=billing auto.offset.reset=earliest session.timeout.ms=10000
subscribe orders by=app-1
subscribe orders by=app-2
settle
run until billing.orders-0 saved=0
settle
begin
say start "Two members share one partition, so only one of them reads." "The billing group has assigned orders-0 to app-1, and app-2 is idle. The group saves one number per partition, the committed offset, which is currently 0."
focus orders-0
produce orders o{n} count=2 from=shop
run until app-1 received=2
say read "Consumer app-1 has read o0 and o1." "Its position, 2, exists only in memory, and the group's saved offset is still 0. By default, a consumer commits its position every 5 seconds."
focus orders-0 app-1
expect billing.orders-0 saved=0
run until billing.orders-0 saved=2
say committed "An offset commit is a record in another topic." "The commit was written to __consumer_offsets, which has only one replica in this cluster. That topic's leader, broker 3, is the group's coordinator."
focus orders-0 __consumer_offsets-0
run 200ms
crash b3
run 200ms
say down "The coordinator is down, and no other broker has its log." "The group is looking for a new coordinator. The replicas of orders-0 are on brokers 1 and 2, so producing and consuming can continue."
focus orders-0 __consumer_offsets-0
produce orders o{n} first=2 count=3 from=shop
run until app-1 received=5
run 10s
say unnoticed "Consumer app-1 has read five records, but committed only two." "With no coordinator, the committed offset is stuck at 2. Failed auto-commits don't throw an exception, so the application doesn't notice anything wrong."
focus orders-0
expect app-1.orders-0 position=5 saved=2
crash app-1
run 500ms
say crashed "Consumer app-1 has crashed and lost its position." "Its partition isn't reassigned yet, because only a coordinator can remove a member from the group."
start b3
run until billing state=Stable
say back "Broker 3 is back as the group's coordinator." "It loads the group and offset 2 from its log. Although app-1 is down, orders-0 stays assigned to it until a full session timeout passes without a heartbeat."
focus orders-0 __consumer_offsets-0
run until app-2 assigned=orders-0
say moved "Consumer app-2 gets the partition and asks where to start." "It asks the coordinator, broker 3, for the group's committed offset. The response will be offset 2."
focus orders-0 __consumer_offsets-0 app-2 consumer
run until app-2 received=3
say again "Consumer app-2 reads o2 to o4, which app-1 had already read." "Everything since the last commit is processed twice. If broker 3 had lost its disk, all five records would have been redelivered."
focus orders-0@2 orders-0@3 orders-0@4 app-2
run until billing.orders-0 saved=5
say lesson "The group has saved offset 5, again on only one broker." "With three replicas of __consumer_offsets, another broker would take over within seconds. That limits redelivery to a few records, but can't rule it out."
run 20ms
---
   0.000000    -- Two members share one partition, so only one of them reads.
   0.000000  > produce orders o{n} count=2 from=shop
   0.005976  shop sends 2 records of orders-0 to b1
   0.006350  b1 appends 0..1 of orders-0: leo 2, hw 0, epoch 0
   0.006684  b2 copies 0..1 of orders-0: leo 2, hw 0, epoch 0
   0.007102  b1 hears that b2 is at 2 of orders-0 (knew 0)
   0.007102  b1 (leader) orders-0: hw 0 → 2
   0.007102  b1 answers the produce of shop to orders-0: NONE
   0.007401  shop is told: 2 records acknowledged, from 0 of orders-0
   0.007404  app-1 reads orders-0 from 0, position 2
   0.007404    -- Consumer app-1 has read o0 and o1.
   0.507436  b2 (follower) orders-0: hw 0 → 2
   4.999723  b3 appends 3 of __consumer_offsets-0: leo 4, hw 4, epoch 0
   4.999723  b3 (leader) __consumer_offsets-0: hw 3 → 4
   4.999723  group billing has committed 2 of orders-0
   4.999723    -- An offset commit is a record in another topic.
   5.199723  > crash b3
   5.199723  b3 crashes
   5.399723    -- The coordinator is down, and no other broker has its log.
   5.399723  > produce orders o{n} first=2 count=3 from=shop
   5.404723  shop sends 3 records of orders-0 to b1
   5.405097  b1 appends 2..4 of orders-0: leo 5, hw 2, epoch 0
   5.405431  b2 copies 2..4 of orders-0: leo 5, hw 2, epoch 0
   5.405849  b1 hears that b2 is at 5 of orders-0 (knew 2)
   5.405849  b1 (leader) orders-0: hw 2 → 5
   5.405849  b1 answers the produce of shop to orders-0: NONE
   5.406123  app-1 reads orders-0 from 2, position 5
   5.406148  shop is told: 3 records acknowledged, from 2 of orders-0
   5.906183  b2 (follower) orders-0: hw 2 → 5
  14.855165  c1 __consumer_offsets-0: isr 3 → none
  14.855165  c1 __consumer_offsets-0: elr none → 3
  14.855165  c1 __consumer_offsets-0: leader b3 → none in epoch 1, partition epoch 1
  14.855165  c1 fences b3
  14.917984  app-1 fails to commit: RetriableCommitFailedException (COORDINATOR_NOT_AVAILABLE)
  15.406123    -- Consumer app-1 has read five records, but committed only two.
  15.406123  > crash app-1
  15.406123  app-1 crashes
  15.906123    -- Consumer app-1 has crashed and lost its position.
  15.906123  > start b3
  15.906123  b3 starts
  15.906539  c1 __consumer_offsets-0: elr 3 → none
  15.906539  c1 registers b3, broker epoch 16
  15.906872  b3 is offline of __consumer_offsets-0 in epoch 1: leo 4, hw 3
  15.906872  b3 (follower) __consumer_offsets-0: hw 0 → 3
  15.918786  c1 unfences b3
  15.918786  c1 __consumer_offsets-0: isr none → 3
  15.918786  c1 __consumer_offsets-0: leader none → b3 in epoch 2, partition epoch 3, unclean
  15.919119  b3 is leader of __consumer_offsets-0 in epoch 2: leo 4, hw 4
  15.919119  b3 (leader) __consumer_offsets-0: hw 3 → 4
  15.924119  b3 coordinates group billing, members: 2
  15.924119    -- Broker 3 is back as the group's coordinator.
  25.924119  group billing: app-1 session-expired
  25.924119  group billing is PreparingRebalance in epoch 1
  28.175022  b3 appends 4 of __consumer_offsets-0: leo 5, hw 5, epoch 2
  28.175022  b3 (leader) __consumer_offsets-0: hw 4 → 5
  28.175022  group billing is Stable in epoch 2
  28.175267  app-2 gets orders-0
  28.175267    -- Consumer app-2 gets the partition and asks where to start.
  28.175818  app-2 starts orders-0 at 2
  28.177046  app-2 reads orders-0 from 2, position 5
  28.177046    -- Consumer app-2 reads o2 to o4, which app-1 had already read.
  33.175573  b3 appends 5 of __consumer_offsets-0: leo 6, hw 6, epoch 2
  33.175573  b3 (leader) __consumer_offsets-0: hw 5 → 6
  33.175573  group billing has committed 5 of orders-0
  33.175573    -- The group has saved offset 5, again on only one broker.
