# A follower that can't fetch holds back the high watermark until it is removed from the ISR.
# Source: Partition.maybeShrinkIsr, maybeIncrementLeaderHW. The numbers of recording a_follower_that_lags_leaves_and_returns.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
produce orders.placed warm-up acks=1
settle                                  # warm-up is on all three: LEO 1, high watermark 1
expect orders.placed-0 leo=1 hw=1 isr=1,2,3 partition-epoch=0
begin                                   # what came before is hidden; time zero is here
say start "Broker 3 can no longer reach the leader." "It still counts as alive, because its heartbeats reach the controller. Its last fetch is parked at the leader, but no new ones can get through."
show for 10ms
focus orders.placed-0 b3
label cut
cut b3-b1
run 20ms
produce orders.placed k1 acks=1         # acks=all would wait for broker 3: time-out at 30 s, retry, acked after the shrink
run 1s
say held "Broker 3 holds back the high watermark, so k1 isn't committed." "Broker 3 is stuck at offset 1 but still in the ISR, so consumers can't read k1. The producer has its acknowledgement, as acks=1 only waits for the leader."
focus orders.placed-0@1 b3
expect b1.orders.placed-0 leo=2 hw=1
expect b2.orders.placed-0 leo=2 leader-knows=2
expect b3.orders.placed-0 leo=1 leader-knows=1
expect orders.placed-0 hw=1 isr=1,2,3
run 28s
say not-yet "Broker 3 is near the lag limit, but still in the ISR." "Lag is measured in time, and broker 3's timer is counting down from 30 s (replica.lag.time.max.ms). The leader checks every 15 s, so removal takes 30 to 45 s."
expect b1.orders.placed-0 hw=1 isr=1,2,3
expect b3 state=running
run until b1.orders.placed-0 isr=1,2 max=60s    # 30 to 45 s: lag limit 30 s, checked every 15 s
# It was last caught up when its parked fetch came in, up to 0.5 s before the cut.
expect time since=cut at=29.5s..45s
say out "Broker 3 leaves the ISR, and the high watermark advances." "Record k1 is now committed without broker 3. The leader needed the controller's approval to remove a follower from the ISR."
focus orders.placed-0@1
show for 10ms
expect orders.placed-0 hw=2 isr=1,2 leader=1 epoch=0 partition-epoch=1 elr=
expect b3.orders.placed-0 leo=1 role=follower
expect b3 state=running
run 1s
expect b2.orders.placed-0 hw=2
---
   0.000000    -- Broker 3 can no longer reach the leader.
   0.000000  > cut b3-b1
   0.000000  b1>b3 is cut
   0.000000  b3>b1 is cut
   0.020000  > produce orders.placed k1 acks=1
   0.025000  producer sends 1 record of orders.placed-0 to b1
   0.025374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025374  b1 answers the produce of producer to orders.placed-0: NONE
   0.025673  producer is told: 1 record acknowledged, from 1 of orders.placed-0
   0.025708  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.026126  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   1.020000    -- Broker 3 holds back the high watermark, so k1 isn't committed.
  29.020000    -- Broker 3 is near the lag limit, but still in the ISR.
  44.489886  b1 asks for isr 1,2,3 → 1,2 of orders.placed-0
  44.490339  c1 orders.placed-0: isr 1,2,3 → 1,2
  44.490701  b1 has isr 1,2 of orders.placed-0
  44.490701  b1 (leader) orders.placed-0: hw 1 → 2
  44.490701    -- Broker 3 leaves the ISR, and the high watermark advances.
  44.592636  b2 (follower) orders.placed-0: hw 1 → 2
