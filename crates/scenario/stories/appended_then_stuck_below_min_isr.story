# An acks=all record appended before the ISR drops below min ISR isn't rejected. The request waits and times out, but the record stays in the log.
# Source: Partition.maybeIncrementLeaderHW; DelayedProduce.onExpiration; KIP-966. Recording acks_all_waits_while_the_isr_falls_below_min.
# By default the time-out (30 s) comes before the shrink (30 to 45 s); here replica.lag.time.max.ms is 3 s and the time-out 10 s.
cluster brokers=3 replica.lag.time.max.ms=3000
topic orders.placed assignment=1,2,3 min.insync.replicas=2
produce orders.placed warm-up acks=1
settle
expect orders.placed-0 leo=1 hw=1
begin
say start "Both followers are cut off, but they are still in the ISR." "The leader only removes a follower that has lagged for too long, and it still has a parked fetch from before the cut. The topic has min.insync.replicas=2."
show for 10ms
focus orders.placed-0
cut b2-b1
cut b3-b1
run 20ms
label sent
request produce b1 orders.placed-0 value=v1 acks=all timeout=10s
run until b1.orders.placed-0 leo=2
say appended "Record A is appended, because the ISR still has three members." "That is enough to accept a write with acks=all. The request is now waiting for followers that can't fetch the record."
focus orders.placed-0@1
expect orders.placed-0 hw=1 isr=1,2,3
expect answer error=waiting
run until b1.orders.placed-0 isr=1 max=10s
# Lag limit 3 s, checked every 1.5 s; last caught up is up to 0.5 s before the cut.
expect time since=sent at=2.4s..4.5s
say shrunk "The ISR shrinks to the leader, and the high watermark is stuck." "The high watermark can't advance while the ISR is smaller than min.insync.replicas, so record A is neither rejected nor committed."
focus orders.placed-0@1
expect orders.placed-0 hw=1 isr=1 elr=2,3
expect answer error=waiting
run until answer error=REQUEST_TIMED_OUT max=20s
# Parked for 10 s from the append; there 0.25 to 0.5 ms, back 0.2 to 0.4 ms.
expect time since=sent at=10.00045s..10.0009s
say timed-out "The request times out, but the record is in the log." "You can see that record A is stored, but the admin client that sent it only got REQUEST_TIMED_OUT. The record could still be committed later."
focus orders.placed-0@1
expect answer base-offset=1
expect b1.orders.placed-0 leo=2 hw=1
heal all
run until orders.placed-0 hw=2 max=60s
say later "Record A is committed after all." "Once two replicas were in sync again, the high watermark moved past A. If the client had resent the record, it would have been stored twice."
focus orders.placed-0@1
expect b1.orders.placed-0 leo=2
settle
expect orders.placed-0 isr=1,2,3 elr= hw=2
run 20ms
---
   0.000000    -- Both followers are cut off, but they are still in the ISR.
   0.000000  > cut b2-b1
   0.000000  b1>b2 is cut
   0.000000  b2>b1 is cut
   0.000000  > cut b3-b1
   0.000000  b1>b3 is cut
   0.000000  b3>b1 is cut
   0.020000  > request produce b1 orders.placed-0 value=v1 acks=all timeout=10s
   0.020000  admin sends 1 record of orders.placed-0 to b1
   0.020319  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.020319    -- Record A is appended, because the ISR still has three members.
   3.989886  b1 asks for isr 1,2,3 → 1 of orders.placed-0
   3.990339  c1 orders.placed-0: isr 1,2,3 → 1
   3.990339  c1 orders.placed-0: elr none → 2,3
   3.990701    -- The ISR shrinks to the leader, and the high watermark is stuck.
  10.020319  b1 answers the produce of admin to orders.placed-0: REQUEST_TIMED_OUT
  10.020574  admin has the answer to Produce
  10.020574    -- The request times out, but the record is in the log.
  10.020574  > heal all
  10.020574  b1>b2 is whole
  10.020574  b2>b1 is whole
  10.020574  b1>b3 is whole
  10.020574  b3>b1 is whole
  13.146418  b1 asks for isr 1 → 1,2 of orders.placed-0
  13.146752  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
  13.146871  c1 orders.placed-0: isr 1 → 1,2
  13.146871  c1 orders.placed-0: elr 2,3 → none
  13.147170  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
  13.147233  b1 has isr 1,2 of orders.placed-0
  13.147233  b1 (leader) orders.placed-0: hw 1 → 2
  13.147233    -- Record A is committed after all.
  13.150100  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
  13.150353  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
  13.150353  b1 asks for isr 1,2 → 1,2,3 of orders.placed-0
  13.150806  c1 orders.placed-0: isr 1,2 → 1,2,3
  13.647504  b2 (follower) orders.placed-0: hw 1 → 2
  13.650556  b3 (follower) orders.placed-0: hw 1 → 2
