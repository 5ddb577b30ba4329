# A follower's high watermark is the one in the last answer it got, and that is the one from before its own fetch did anything.
# Source: Partition.fetchRecords, updateFollowerFetchState; DelayedFetch.onComplete; AbstractFetcherThread. Recording every_fetch_moves_something.
cluster brokers=3
topic orders.placed assignment=1,2,3
producer order-service acks=1 linger.ms=0
settle
hold b2>b1:fetch
hold b3>b1:fetch
# The fetches parked before the hold end after 500 ms; the next ones wait at the leader's door.
run 600ms
begin
say start "Fetching is paused for both followers." "A pause mark on an arrow stops every fetch there. They will be let through one by one, to show what each fetch and each answer carries."
focus orders.placed-0 followers high-watermark
produce orders.placed a0 from=order-service
produce orders.placed a1 from=order-service
run until order-service acknowledged=2
expect b1.orders.placed-0 leo=2 hw=0
step b2>b1:fetch
run 5ms
say first "Broker 2 has a0 and a1. Every high watermark is 0." "The leader still has broker 2 at 0, because its next fetch, for offset 2, is held on its way. Broker 3's fetch is held too, so its log is empty."
focus followers high-watermark
expect b2.orders.placed-0 leo=2 hw=0 leader-knows=0
step b2>b1:fetch
run 5ms
say second "Broker 2 asks for offset 2, and its fetch waits." "It is parked at the leader; the pause mark will stop the next one. Broker 3's fetch is held on the long arrow, and the high watermark stays at 0."
focus followers high-watermark
expect b2.orders.placed-0 leader-knows=2 hw=0
expect b1.orders.placed-0 hw=0
step b3>b1:fetch
run 5ms
expect b3.orders.placed-0 leo=2 hw=0 leader-knows=0
step b3>b1:fetch
run 5ms
say third "High watermark 2 at the leader, 0 at both followers." "Both have asked for 2, which moved the leader's high watermark. The dots are their parked fetches. Only an answer can bring them the new value."
focus followers high-watermark
expect b1.orders.placed-0 hw=2
expect b2.orders.placed-0 hw=0
expect b3.orders.placed-0 hw=0
run 500ms
say parked "Now the high watermark is 2 at both followers too." "Half a second later no fetch is parked, and the next two are held. The answer to a parked fetch carries the latest high watermark, even when empty."
focus followers high-watermark
expect b2.orders.placed-0 leo=2 hw=2    # Lab: there a step ends with the follower's next Fetch, before the next step begins
expect b3.orders.placed-0 leo=2 hw=2
run 100ms
# Now a fetch that moves the high watermark and is answered with records at once.
produce orders.placed b2 from=order-service
run 5ms
step b2>b1:fetch
run 5ms
step b2>b1:fetch
run 5ms
expect b2.orders.placed-0 leo=3 leader-knows=3 hw=2
produce orders.placed b3 from=order-service
run 5ms
step b3>b1:fetch
run 5ms
expect b3.orders.placed-0 leo=4 leader-knows=2 hw=2
produce orders.placed b4 from=order-service
run 5ms
expect b1.orders.placed-0 leo=5 hw=2
step b3>b1:fetch
run 5ms
say before-itself "High watermark 3 at the leader, still 2 at broker 3." "The leader knows broker 3 at 4 and broker 2 at 3. Broker 3 got b4 but not the new value: an answer sent at once carries the one from before its fetch."
focus followers high-watermark
expect b1.orders.placed-0 leo=5 hw=3
expect b3.orders.placed-0 leo=5 hw=2 leader-knows=4
release b2>b1:fetch
release b3>b1:fetch
run until b1.orders.placed-0 hw=5
settle
expect b2.orders.placed-0 leo=5 hw=5
expect b3.orders.placed-0 leo=5 hw=5
say end "Nothing is held any more, and all three agree." "All three high watermarks stand after b4. A follower learns the high watermark late, from its leader's answers. If elected, it begins with the last it heard."
focus followers high-watermark
show for 10ms
run 20ms
---
   0.000000    -- Fetching is paused for both followers.
   0.000000  > produce orders.placed a0 from=order-service
   0.000000  > produce orders.placed a1 from=order-service
   0.000673  order-service sends 2 records of orders.placed-0 to b1
   0.001047  b1 appends 0..1 of orders.placed-0: leo 2, hw 0, epoch 0
   0.001047  b1 answers the produce of order-service to orders.placed-0: NONE
   0.001346  order-service is told: 2 records acknowledged, from 0 of orders.placed-0
   0.001346  > step b2>b1:fetch
   0.001346  b1 hears that b2 is at 0 of orders.placed-0 (knew -1)
   0.001680  b2 copies 0..1 of orders.placed-0: leo 2, hw 0, epoch 0
   0.006346    -- Broker 2 has a0 and a1. Every high watermark is 0.
   0.006346  > step b2>b1:fetch
   0.006346  b1 hears that b2 is at 2 of orders.placed-0 (knew 0)
   0.011346    -- Broker 2 asks for offset 2, and its fetch waits.
   0.011346  > step b3>b1:fetch
   0.011346  b1 hears that b3 is at 0 of orders.placed-0 (knew -1)
   0.011549  b3 copies 0..1 of orders.placed-0: leo 2, hw 0, epoch 0
   0.016346  > step b3>b1:fetch
   0.016346  b1 hears that b3 is at 2 of orders.placed-0 (knew 0)
   0.016346  b1 (leader) orders.placed-0: hw 0 → 2
   0.021346    -- High watermark 2 at the leader, 0 at both followers.
   0.506680  b2 (follower) orders.placed-0: hw 0 → 2
   0.516549  b3 (follower) orders.placed-0: hw 0 → 2
   0.521346    -- Now the high watermark is 2 at both followers too.
   0.621346  > produce orders.placed b2 from=order-service
   0.621346  order-service sends 1 record of orders.placed-0 to b1
   0.621720  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.621720  b1 answers the produce of order-service to orders.placed-0: NONE
   0.622019  order-service is told: 1 record acknowledged, from 2 of orders.placed-0
   0.626346  > step b2>b1:fetch
   0.626680  b2 copies 2 of orders.placed-0: leo 3, hw 2, epoch 0
   0.631346  > step b2>b1:fetch
   0.631346  b1 hears that b2 is at 3 of orders.placed-0 (knew 2)
   0.636346  > produce orders.placed b3 from=order-service
   0.636346  order-service sends 1 record of orders.placed-0 to b1
   0.636720  b1 appends 3 of orders.placed-0: leo 4, hw 2, epoch 0
   0.636720  b1 answers the produce of order-service to orders.placed-0: NONE
   0.637019  order-service is told: 1 record acknowledged, from 3 of orders.placed-0
   0.637054  b2 copies 3 of orders.placed-0: leo 4, hw 2, epoch 0
   0.641346  > step b3>b1:fetch
   0.641549  b3 copies 2..3 of orders.placed-0: leo 4, hw 2, epoch 0
   0.646346  > produce orders.placed b4 from=order-service
   0.646346  order-service sends 1 record of orders.placed-0 to b1
   0.646720  b1 appends 4 of orders.placed-0: leo 5, hw 2, epoch 0
   0.646720  b1 answers the produce of order-service to orders.placed-0: NONE
   0.647019  order-service is told: 1 record acknowledged, from 4 of orders.placed-0
   0.651346  > step b3>b1:fetch
   0.651346  b1 hears that b3 is at 4 of orders.placed-0 (knew 2)
   0.651346  b1 (leader) orders.placed-0: hw 2 → 3
   0.651549  b3 copies 4 of orders.placed-0: leo 5, hw 2, epoch 0
   0.656346    -- High watermark 3 at the leader, still 2 at broker 3.
   0.656346  > release b2>b1:fetch
   0.656346  b2>b1:fetch is whole
   0.656346  > release b3>b1:fetch
   0.656346  b3>b1:fetch is whole
   0.656346  b1 hears that b2 is at 4 of orders.placed-0 (knew 3)
   0.656346  b1 (leader) orders.placed-0: hw 3 → 4
   0.656346  b1 hears that b3 is at 5 of orders.placed-0 (knew 4)
   0.656680  b2 copies 4 of orders.placed-0: leo 5, hw 3, epoch 0
   0.656680  b2 (follower) orders.placed-0: hw 2 → 3
   0.657098  b1 hears that b2 is at 5 of orders.placed-0 (knew 4)
   0.657098  b1 (leader) orders.placed-0: hw 4 → 5
   1.156549  b3 (follower) orders.placed-0: hw 2 → 5
   1.157432  b2 (follower) orders.placed-0: hw 3 → 5
   1.157432    -- Nothing is held any more, and all three agree.
