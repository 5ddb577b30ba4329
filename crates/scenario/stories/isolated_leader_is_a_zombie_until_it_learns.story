# A leader cut off from the cluster still takes records, but it cannot commit one: it is a zombie until it learns the new epoch.
# Source: Partition.maybeIncrementLeaderHW; BrokerHeartbeatManager; Partition.checkCurrentLeaderEpoch; KIP-101, KIP-320; the numbers of recording a_leader_cut_from_the_controller_is_a_zombie.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
produce orders.placed a{n} count=2 acks=1
settle
run 700ms
expect orders.placed-0 leader=1 epoch=0 isr=1,2,3 leo=2 hw=2
begin
say start "Broker 1 leads, and is about to be cut off." "Clients will still reach it. The other brokers and the controller will not."
focus orders.placed-0 b1
run 20ms
label cut
isolate b1
run until orders.placed-0 leader=2 max=20s
expect time since=cut at=7s..10.2s
say elected "Two brokers believe that they lead." "The controller heard nothing from broker 1 for 9 s, and elected broker 2 in epoch 1. Broker 1 cannot hear of that: it is a zombie."
show for 10ms
expect orders.placed-0 leader=2 epoch=1 partition-epoch=1 isr=2,3
expect b1.orders.placed-0 role=leader epoch=0 isr=1,2,3
run until b2.orders.placed-0 role=leader
run until b3.orders.placed-0 epoch=1
run 500ms
request produce b1 orders.placed-0 value=z2 acks=1 as=z2
run until z2 error=NONE
say zombie-1 "With acks=1 the zombie acknowledges record A." "It is at offset 2 of its log, and in no other. It is already marked as lost, because only the log of the real leader counts."
focus orders.placed-0@2 b1 epochs
expect z2 base-offset=2
expect b1.orders.placed-0 leo=3 hw=2
request produce b1 orders.placed-0 value=z3 acks=all timeout=5s as=z3
request produce b2 orders.placed-0 value=b2 acks=all as=real
run until real error=NONE
say real "C is committed at broker 2. B waits at broker 1." "acks=all waits for a commit, and broker 1 cannot commit without followers. A and B stay above its high watermark, where no consumer may read."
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
say fenced "Only broker 1 is still in epoch 0." "A broker in epoch 1, like 2 and 3, refuses fetches of epoch 0 (FENCED_LEADER_EPOCH). The zombie can still serve a0 and a1, below its high watermark."
focus orders.placed-0 b1 epochs
expect old-at-1 hw=2 records=2
run until z3 error=REQUEST_TIMED_OUT max=10s
say timed-out "The write of B times out." "No follower fetches from the zombie, so its high watermark stays at 2. A leader cannot drop followers from its ISR without the controller."
focus orders.placed-0@3 b1
expect z3 base-offset=3
expect b1.orders.placed-0 role=leader epoch=0 leo=4 hw=2
heal b1
label healed
run until b1.orders.placed-0 role=follower
say learns "Broker 1 is connected again, learns of epoch 1, and follows." "Nobody tells a zombie to resign: brokers learn of elections from the metadata. Its log still ends in epoch 0, with A and B."
expect b1.orders.placed-0 epoch=1
run until b1.orders.placed-0 leo=2
say truncated "Broker 1 cuts records A and B." "They are of epoch 0. In the log of broker 2 that epoch ends at offset 2, where epoch 1 begins. Broker 1 now fetches from there."
run until orders.placed-0 isr=1,2,3
settle
expect b1.orders.placed-0 leo=3 hw=3 epochs=0@0,1@2
expect b1.orders.placed-0@2 value=b2 epoch=1
expect orders.placed-0 leader=2 epoch=1 partition-epoch=2 leo=3 hw=3
say end "One history again, without record A." "It was acknowledged with acks=1, and is lost. C was acknowledged with acks=all, and is in every log."
run 20ms
---
   0.000000    -- Broker 1 leads, and is about to be cut off.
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
   8.902441    -- Two brokers believe that they lead.
   8.902774  b3 is follower of orders.placed-0 in epoch 1: leo 2, hw 2
   8.902821  b2 is leader of orders.placed-0 in epoch 1: leo 2, hw 2
   8.903135  b2 hears that b3 is at 2 of orders.placed-0 (knew -1)
   9.402821  > request produce b1 orders.placed-0 value=z2 acks=1 as=z2
   9.402821  admin sends 1 record of orders.placed-0 to b1
   9.403140  b1 appends 2 of orders.placed-0: leo 3, hw 2, epoch 0
   9.403140  b1 answers the produce of admin to orders.placed-0: NONE
   9.403395  admin has the answer to Produce
   9.403395    -- With acks=1 the zombie acknowledges record A.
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
   9.404638    -- C is committed at broker 2. B waits at broker 1.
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
  14.403969    -- The write of B times out.
  14.403969  > heal b1
  14.403969  c1>b1 is whole
  14.403969  b1>c1 is whole
  14.403969  b1>b2 is whole
  14.403969  b2>b1 is whole
  14.403969  b1>b3 is whole
  14.403969  b3>b1 is whole
  14.404331  c1 unfences b1
  14.404693  b1 is follower of orders.placed-0 in epoch 1: leo 4, hw 2
  14.404693    -- Broker 1 is connected again, learns of epoch 1, and follows.
  14.405416  b1 truncates orders.placed-0: leo 4 → 2
  14.405416    -- Broker 1 cuts records A and B.
  14.405805  b2 hears that b1 is at 2 of orders.placed-0 (knew -1)
  14.406139  b1 copies 2 of orders.placed-0: leo 3, hw 3, epoch 1
  14.406139  b1 (follower) orders.placed-0: hw 2 → 3
  14.406528  b2 hears that b1 is at 3 of orders.placed-0 (knew 2)
  14.406528  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
  14.407003  c1 orders.placed-0: isr 2,3 → 1,2,3
  14.407383    -- One history again, without record A.
