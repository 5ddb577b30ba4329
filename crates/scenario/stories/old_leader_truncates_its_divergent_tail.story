# A returning leader uses leader epochs to find where its log diverges from the new leader's, and truncates it there before fetching more records.
# Source: ReplicaManager.readFromLog (diverging epoch); AbstractFetcherThread.truncateOnFetchResponse; KIP-101, KIP-595. The numbers of recording a_divergent_tail_is_cut_fetch_by_fetch.
cluster brokers=3
topic orders.placed assignment=1,2,3
produce orders.placed a{n} count=2 acks=1
settle
run 6s                                  # the high watermark 2 is written down
hold b1>b2:fetch                        # what broker 1 appends now stays with it
hold b1>b3:fetch
run 600ms
produce orders.placed x{n} first=2 count=3 acks=1
run 1s
expect b1.orders.placed-0 leo=5 hw=2
expect b2.orders.placed-0 leo=2
expect b3.orders.placed-0 leo=2
crash b1
release all
run until b2.orders.placed-0 role=leader max=20s
run 1s
produce orders.placed b{n} first=2 count=4 acks=all
settle
expect orders.placed-0 leader=2 epoch=1 partition-epoch=1 isr=2,3 leo=6 hw=6
begin
say start "The logs have diverged at offset 2." "Broker 1 is down, and its records x2 to x4 were never replicated. Broker 2, the leader in epoch 1, has committed b2 to b5 in their place."
focus orders.placed-0@2 b1 b2
expect b1.orders.placed-0 leo=5 epochs=0@0
expect b2.orders.placed-0 leo=6 hw=6 epochs=0@0,1@2
run 20ms
hold b1>b2:fetch                        # each of its fetches waits until we let it through
start b1
run until b1.orders.placed-0 role=follower epoch=1
say return "Broker 1 restarts as a follower." "Its high watermark is 2, and it still has x2 to x4, which the leader doesn't have. We'll hold broker 1's fetches and release them one at a time."
focus b1 followers high-watermark
show for 15ms
expect b1.orders.placed-0 leo=5 hw=2 epoch=1
run 20ms
say asking "Broker 1 fetches from offset 5." "Its log ends in epoch 0, but the leader is in epoch 1. Each fetch includes the epoch of the follower's last record, so the leader can compare the logs."
focus b1 b2 epochs
step b1>b2
run until b1.orders.placed-0 leo=2
say compared "Broker 1 truncates to offset 2, discarding x2 to x4." "In the leader's log, epoch 0 ends and epoch 1 starts at offset 2. The first response only says where the logs diverge, so it contains no records."
focus orders.placed-0@2
expect b1.orders.placed-0 leo=2 hw=2 epochs=0@0
run 20ms
step b1>b2
run until b1.orders.placed-0 leo=6
say copied "Broker 1 now has b2 to b5, just like the leader." "Once the logs matched up to offset 2, broker 1 received the epoch 1 records. The leader still sees it at offset 2, because the fetch for offset 6 is being held."
focus orders.placed-0@2 orders.placed-0@3 orders.placed-0@4 orders.placed-0@5
expect b1.orders.placed-0 leo=6 hw=6 epochs=0@0,1@2
expect b1.orders.placed-0@2 key=b2 epoch=1
expect orders.placed-0 isr=2,3
run 20ms
step b1>b2
run until orders.placed-0 isr=1,2,3
say joined "Broker 1 has caught up and is back in the ISR." "It fetched from offset 6, the high watermark, so the leader asked the controller to add it to the ISR. The leader epoch is still 1."
show for 10ms
expect orders.placed-0 leader=2 epoch=1 partition-epoch=2
release all
settle
expect b1.orders.placed-0 leo=6 hw=6
run 20ms
---
   0.000000    -- The logs have diverged at offset 2.
   0.020000  > hold b1>b2:fetch
   0.020000  b1>b2:fetch is held
   0.020000  > start b1
   0.020000  b1 starts
   0.020453  c1 registers b1, broker epoch 14
   0.020815  b1 is follower of orders.placed-0 in epoch 1: leo 5, hw 2
   0.020815  b1 (follower) orders.placed-0: hw 0 → 2
   0.020815    -- Broker 1 restarts as a follower.
   0.032898  c1 unfences b1
   0.040815    -- Broker 1 fetches from offset 5.
   0.040815  > step b1>b2
   0.041149  b1 truncates orders.placed-0: leo 5 → 2
   0.041149    -- Broker 1 truncates to offset 2, discarding x2 to x4.
   0.061149  > step b1>b2
   0.061149  b2 hears that b1 is at 2 of orders.placed-0 (knew -1)
   0.061483  b1 copies 2..5 of orders.placed-0: leo 6, hw 6, epoch 1
   0.061483  b1 (follower) orders.placed-0: hw 2 → 6
   0.061483    -- Broker 1 now has b2 to b5, just like the leader.
   0.081483  > step b1>b2
   0.081483  b2 hears that b1 is at 6 of orders.placed-0 (knew 2)
   0.081483  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
   0.081958  c1 orders.placed-0: isr 2,3 → 1,2,3
   0.081958    -- Broker 1 has caught up and is back in the ISR.
   0.081958  > release all
   0.081958  b1>b2:fetch is whole
