# A leader that is cut off from the cluster still accepts records, but can't commit them. It is a zombie until it learns of the new epoch.
# Source: Partition.maybeIncrementLeaderHW; BrokerHeartbeatManager; Partition.checkCurrentLeaderEpoch; KIP-101, KIP-320; the numbers of recording a_leader_cut_from_the_controller_is_a_zombie.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
produce orders.placed a{n} count=2 acks=1
settle
run 700ms
expect orders.placed-0 leader=1 epoch=0 isr=1,2,3 leo=2 hw=2
begin
say start "The leader, broker 1, is about to be cut off." "Clients will still be able to reach it, but the other brokers and the controller won't."
focus orders.placed-0 b1
run 20ms
label cut
isolate b1
run until orders.placed-0 leader=2 max=20s
expect time since=cut at=7s..10.2s
say elected "Two brokers now think they are the leader." "After 9 s without a heartbeat from broker 1, the controller elected broker 2 in epoch 1. Broker 1 can't find that out, so it is now a zombie leader."
show for 10ms
expect orders.placed-0 leader=2 epoch=1 partition-epoch=1 isr=2,3
expect b1.orders.placed-0 role=leader epoch=0 isr=1,2,3
run until b2.orders.placed-0 role=leader
run until b3.orders.placed-0 epoch=1
run 500ms
request produce b1 orders.placed-0 value=z2 acks=1 as=z2
run until z2 error=NONE
say zombie-1 "With acks=1, the zombie leader acknowledges record A." "The record is at offset 2 in the zombie's log and nowhere else. It is already marked as lost, because only the real leader's log counts."
focus orders.placed-0@2 b1 epochs
expect z2 base-offset=2
expect b1.orders.placed-0 leo=3 hw=2
request produce b1 orders.placed-0 value=z3 acks=all timeout=5s as=z3
request produce b2 orders.placed-0 value=b2 acks=all as=real
run until real error=NONE
say real "Broker 2 has committed C, while B waits on broker 1." "Record B was sent with acks=all, and broker 1 can't commit it without followers. Both A and B stay above broker 1's high watermark, so consumers can't read them."
focus orders.placed-0@2
expect real base-offset=2
expect b2.orders.placed-0 leo=3 hw=3
expect z3 error=waiting
request fetch b1 orders.placed-0 offset=0 epoch=0 as=old-at-1
request fetch b2 orders.placed-0 offset=0 epoch=0 as=old-at-2
request fetch b3 orders.placed-0 offset=0 epoch=0 as=old-at-3
run until old-at-2 error=FENCED_LEADER_EPOCH
run until old-at-3 error=FENCED_LEADER_EPOCH
run until old-at-1 error=NONE
say fenced "Only broker 1 is still in epoch 0." "Brokers 2 and 3 are in epoch 1, so they reject epoch 0 fetches with FENCED_LEADER_EPOCH. Broker 1 still serves a0 and a1, which are below its high watermark."
focus orders.placed-0 b1 epochs
expect old-at-1 hw=2 records=2
run until z3 error=REQUEST_TIMED_OUT max=10s
say timed-out "The request to write B times out." "No follower is fetching from the zombie leader, so its high watermark stays at 2. The zombie can't shrink its ISR either, because that requires the controller."
focus orders.placed-0@3 b1
expect z3 base-offset=3
expect b1.orders.placed-0 role=leader epoch=0 leo=4 hw=2
heal b1
label healed
run until b1.orders.placed-0 role=follower
say learns "Broker 1 reconnects, learns of epoch 1 and becomes a follower." "A zombie is never told to resign. Like any broker, it learns about the election from the metadata. Broker 1's log still ends with A and B, from epoch 0."
expect b1.orders.placed-0 epoch=1
run until b1.orders.placed-0 leo=2
say truncated "Broker 1 truncates records A and B." "They were written in epoch 0, which ends at offset 2 in broker 2's log. Broker 1 now fetches from that offset, where epoch 1 starts."
run until orders.placed-0 isr=1,2,3
settle
expect b1.orders.placed-0 leo=3 hw=3 epochs=0@0,1@2
expect b1.orders.placed-0@2 value=b2 epoch=1
expect orders.placed-0 leader=2 epoch=1 partition-epoch=2 leo=3 hw=3
say end "The logs match again, but record A is gone." "It was acknowledged with acks=1 and then lost. Record C was acknowledged with acks=all and is in every log."
run 20ms
---
   0.000000    -- The leader, broker 1, is about to be cut off.
   0.020000  > isolate b1
   0.020000  c1>b1 is cut
   0.020000  b1>c1 is cut
   0.020000  b1>b2 is cut
   0.020000  b2>b1 is cut
   0.020000  b1>b3 is cut
   0.020000  b3>b1 is cut
   8.902441  c1 orders.placed-0: isr 1,2,3 → 2,3
   8.902441  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
   8.902441  c1 fences b1
   8.902441    -- Two brokers now think they are the leader.
   8.902774  b3 is follower of orders.placed-0 in epoch 1: leo 2, hw 2
   8.902821  b2 is leader of orders.placed-0 in epoch 1: leo 2, hw 2
   8.903135  b2 hears that b3 is at 2 of orders.placed-0 (knew -1)
   9.402821  > request produce b1 orders.placed-0 value=z2 acks=1 as=z2
   9.402821  admin sends 1 record of orders.placed-0 to b1
   9.403140  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   9.403140  b1 answers the produce of admin to orders.placed-0: NONE
   9.403395  admin has the answer to Produce
   9.403395    -- With acks=1, the zombie leader acknowledges record A.
   9.403395  > request produce b1 orders.placed-0 value=z3 acks=all timeout=5s as=z3
   9.403395  admin sends 1 record of orders.placed-0 to b1
   9.403395  > request produce b2 orders.placed-0 value=b2 acks=all as=real
   9.403395  admin sends 1 record of orders.placed-0 to b2
   9.403648  b2 appends 2 of orders.placed-0: leo 3, hw 2, epoch 1
   9.403714  b1 appends 3 of orders.placed-0: leo 4, hw 2, epoch 0
   9.404074  b3 copies 2 of orders.placed-0: leo 3, hw 2, epoch 1
   9.404435  b2 hears that b3 is at 3 of orders.placed-0 (knew 2)
   9.404435  b2 (leader) orders.placed-0: hw 2 → 3
   9.404435  b2 answers the produce of admin to orders.placed-0: NONE
   9.404638  admin has the answer to Produce
   9.404638    -- Broker 2 has committed C, while B waits on broker 1.
   9.404638  > request fetch b1 orders.placed-0 offset=0 epoch=0 as=old-at-1
   9.404638  > request fetch b2 orders.placed-0 offset=0 epoch=0 as=old-at-2
   9.404638  > request fetch b3 orders.placed-0 offset=0 epoch=0 as=old-at-3
   9.405094  admin has the answer to Fetch
   9.405212  admin has the answer to Fetch
   9.405435  admin has the answer to Fetch
   9.405435    -- Only broker 1 is still in epoch 0.
   9.904724  b3 (follower) orders.placed-0: hw 2 → 3
  14.403714  b1 answers the produce of admin to orders.placed-0: REQUEST_TIMED_OUT
  14.403969  admin has the answer to Produce
  14.403969    -- The request to write B times out.
  14.403969  > heal b1
  14.403969  c1>b1 is whole
  14.403969  b1>c1 is whole
  14.403969  b1>b2 is whole
  14.403969  b2>b1 is whole
  14.403969  b1>b3 is whole
  14.403969  b3>b1 is whole
  14.544516  b1 is follower of orders.placed-0 in epoch 1: leo 4, hw 2
  14.544516    -- Broker 1 reconnects, learns of epoch 1 and becomes a follower.
  14.545239  b1 truncates orders.placed-0: leo 4 → 2
  14.545239    -- Broker 1 truncates records A and B.
  14.545628  b2 hears that b1 is at 2 of orders.placed-0 (knew -1)
  14.545962  b1 copies 2 of orders.placed-0: leo 3, hw 3, epoch 1
  14.545962  b1 (follower) orders.placed-0: hw 2 → 3
  14.546351  b2 hears that b1 is at 3 of orders.placed-0 (knew 2)
  16.791154  c1 unfences b1
  17.049966  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
  17.050441  c1 orders.placed-0: isr 2,3 → 1,2,3
  17.050821    -- The logs match again, but record A is gone.
