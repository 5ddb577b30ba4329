# The high watermark is the lowest log end offset in the ISR, so the slowest in-sync replica determines how long acks=all takes.
# Source: Partition.maybeIncrementLeaderHW.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer order-service
produce orders.placed warm-up from=order-service
settle
slow b3-b1 by=200ms
run 2s
expect orders.placed-0 leo=1 hw=1 isr=1,2,3
begin
say start "Broker 3 is in the ISR, even though it is far away." "Its link to the leader adds 200 ms in each direction. ISR membership depends on how recently a follower caught up, not on how fast it is."
focus orders.placed-0 b3
run 20ms
produce orders.placed k1 from=order-service
run until b1.orders.placed-0 leo=2
label appended
run until b2.orders.placed-0 leader-knows=2
say two-have-it "Two replicas have k1, but it isn't committed yet." "Although min.insync.replicas is 2, that only sets the minimum ISR size. A write with acks=all waits for the whole ISR, including broker 3."
focus orders.placed-0@1
show for 90ms
expect time since=appended at=0.45ms..0.9ms
expect orders.placed-0 hw=1 isr=1,2,3
expect order-service acknowledged=1
run until b3.orders.placed-0 leo=2
say copied "Broker 3 now has k1, but the leader doesn't know yet." "The leader will find out from broker 3's next fetch, which takes another 200 ms to arrive."
focus orders.placed-0@1
show for 60ms
expect time since=appended at=200.2ms..200.4ms
expect orders.placed-0 hw=1
run until orders.placed-0 hw=2
# answer 200.2 to 200.4 ms, next fetch 200.25 to 200.5 ms
expect time since=appended at=400.45ms..400.9ms
say committed "The high watermark finally moves past k1." "Broker 3's fetch for offset 2 has arrived over the slow link (200 ms each way). Without broker 3 in the ISR, k1 would have been committed within a millisecond."
run until order-service acknowledged=2
expect b1.orders.placed-0 isr=1,2,3
run 1s
---
   0.000000    -- Broker 3 is in the ISR, even though it is far away.
   0.020000  > produce orders.placed k1 from=order-service
   0.025000  order-service sends 1 record of orders.placed-0 to b1
   0.025374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025708  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.026126  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   0.026126    -- Two replicas have k1, but it isn't committed yet.
   0.225577  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.225577    -- Broker 3 now has k1, but the leader doesn't know yet.
   0.425830  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   0.425830  b1 (leader) orders.placed-0: hw 1 → 2
   0.425830  b1 answers the produce of order-service to orders.placed-0: NONE
   0.425830    -- The high watermark finally moves past k1.
   0.426129  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
   0.526460  b2 (follower) orders.placed-0: hw 1 → 2
   1.126033  b3 (follower) orders.placed-0: hw 1 → 2
