# An out-of-sync follower rejoins the ISR once its fetch offset reaches the high watermark.
# Source: Partition.maybeExpandIsr, isFollowerInSync; AlterPartition.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
produce orders.placed warm-up acks=1
settle
cut b3-b1
produce orders.placed key=k{n} acks=1 count=5
run until b1.orders.placed-0 isr=1,2 max=60s
run 5s
expect orders.placed-0 leo=6 hw=6 isr=1,2 partition-epoch=1
expect b3.orders.placed-0 leo=1
begin
say start "Broker 3 is out of the ISR and five records behind." "The high watermark no longer waits for it. Broker 3 keeps trying to fetch, but its connection to the leader is cut."
focus orders.placed-0 b3
run 500ms
label healed
say healed "The connection is restored, and the fetch gets through." "Broker 3 fetches from offset 1, which is its log end offset."
focus orders.placed-0 b3
show for 1us
heal b3-b1
run until b3.orders.placed-0 leo=6 max=60s
say copied "Broker 3 has every record, but isn't in the ISR yet." "The leader has only seen the fetch from offset 1. The next one, from offset 6, will show that broker 3 has reached the high watermark."
expect b3.orders.placed-0 leo=6 hw=6
expect orders.placed-0 isr=1,2 partition-epoch=1
run until b3.orders.placed-0 leader-knows=6
say asked "Broker 3 has caught up, so the leader proposes a larger ISR." "The fetch from offset 6 has arrived, and the proposal is on its way to the controller. From now on, the high watermark waits for broker 3 too."
expect b1.orders.placed-0 isr=1,2
run until orders.placed-0 isr=1,2,3
say written "The controller has updated the ISR to 1, 2, 3." "Broker 3 is back in sync. The leader epoch is still 0, because broker 1 is still the leader."
focus orders.placed-0 b3
show for 10ms
expect orders.placed-0 isr=1,2,3 leader=1 epoch=0 partition-epoch=2
run until b1.orders.placed-0 isr=1,2,3
settle
expect b3.orders.placed-0 leo=6 hw=6 epochs=0@0
run 20ms
---
   0.000000    -- Broker 3 is out of the ISR and five records behind.
   0.500000    -- The connection is restored, and the fetch gets through.
   0.500000  > heal b3-b1
   0.500000  b1>b3 is whole
   0.500000  b3>b1 is whole
   2.509278  b3 copies 1..5 of orders.placed-0: leo 6, hw 6, epoch 0
   2.509278  b3 (follower) orders.placed-0: hw 1 → 6
   2.509278    -- Broker 3 has every record, but isn't in the ISR yet.
   2.509531  b1 hears that b3 is at 6 of orders.placed-0 (knew 1)
   2.509531  b1 asks for isr 1,2 → 1,2,3 of orders.placed-0
   2.509531    -- Broker 3 has caught up, so the leader proposes a larger ISR.
   2.509984  c1 orders.placed-0: isr 1,2 → 1,2,3
   2.509984    -- The controller has updated the ISR to 1, 2, 3.
