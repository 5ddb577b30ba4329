# Two of three controllers die. Brokers keep serving clients, but the metadata can't change, so one dead follower is enough to block acks=all.
# Source: LeaderState.timeUntilCheckQuorumExpires, Partition.maybeIncrementLeaderHW; observed on 4.3.1.
cluster brokers=3 controllers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders a from=shop
alias old active
alias second standby1
alias third standby2
settle
begin
say start "Three controllers are running, and two are about to crash." "The remaining controller won't have a majority on its own."
run 1s
crash second third
run until old role=prospective
say none "There is no active controller." "An active controller steps down after 3 seconds without a majority. On its own, controller 1 can't win an election or commit the six empty records in its log."
expect quorum state=no-majority
produce orders b from=shop
run until shop acknowledged=2
say served "Record b is still written, using the brokers' cached metadata." "The leader and the ISR haven't changed, so acks=all succeeds. Next, a follower crashes too."
focus orders-0@1 shop
run 1s
crash b3
request produce b1 orders-0 value=c acks=all timeout=5s as=waiting
run 12s
say stuck "Broker 3 is down, but it stays in the ISR." "With no active controller to remove broker 3, the high watermark and every acks=all write must wait for it. Record A is stored, but the request has timed out."
expect waiting error=REQUEST_TIMED_OUT base-offset=2
expect orders-0 leader=1 isr=1,2,3 leo=3 hw=2
run 1s
start second
run until quorum state=active
say back "A second controller restores the majority." "Controller 1 is active again. A newly elected controller gives every unfenced broker a fresh session, so broker 3 won't be fenced for another 9 seconds."
show for 10ms
run until orders-0 isr=1,2
settle
say shrunk "Broker 3 is out of the ISR, and record A is committed." "The produce request timed out, but the record had already been written."
focus orders-0@2
show for 10ms
expect orders-0 leader=1 isr=1,2 hw=3
run 1s
---
   0.000000    -- Three controllers are running, and two are about to crash.
   1.000000  > crash second third
   1.000000  c2 crashes
   1.000000  c3 crashes
   4.229690  c1 is resigned in quorum epoch 1
   5.369904  b3 gets NOT_CONTROLLER from c1
   5.369999  b1 gets NOT_CONTROLLER from c1
   5.370057  b2 gets NOT_CONTROLLER from c1
   5.445618  c1 is unattached in quorum epoch 2
   5.445618  c1 is prospective in quorum epoch 2
   5.445618    -- There is no active controller.
   5.445618  > produce orders b from=shop
   5.450618  shop sends 1 record of orders-0 to b1
   5.450992  b1 appends 1 of orders-0: leo 2, hw 1, epoch 0
   5.451195  b3 copies 1 of orders-0: leo 2, hw 1, epoch 0
   5.451326  b2 copies 1 of orders-0: leo 2, hw 1, epoch 0
   5.451448  b1 hears that b3 is at 2 of orders-0 (knew 1)
   5.451744  b1 hears that b2 is at 2 of orders-0 (knew 1)
   5.451744  b1 (leader) orders-0: hw 1 → 2
   5.451744  b1 answers the produce of shop to orders-0: NONE
   5.452043  shop is told: 1 record acknowledged, from 1 of orders-0
   5.452043    -- Record b is still written, using the brokers' cached metadata.
   5.951651  b3 (follower) orders-0: hw 1 → 2
   5.952078  b2 (follower) orders-0: hw 1 → 2
   6.452043  > crash b3
   6.452043  b3 crashes
   6.452043  > request produce b1 orders-0 value=c acks=all timeout=5s as=waiting
   6.452043  admin sends 1 record of orders-0 to b1
   6.452362  b1 appends 2 of orders-0: leo 3, hw 2, epoch 0
   6.452696  b2 copies 2 of orders-0: leo 3, hw 2, epoch 0
   6.453114  b1 hears that b2 is at 3 of orders-0 (knew 2)
  11.452362  b1 answers the produce of admin to orders-0: REQUEST_TIMED_OUT
  11.452617  admin has the answer to Produce
  18.452043    -- Broker 3 is down, but it stays in the ISR.
  19.452043  > start second
  19.452043  c2 starts
  19.452043  c2 is follower in quorum epoch 1
  19.452894  c2 is unattached in quorum epoch 2
  19.931672  c2 answers the pre-vote of c1 in epoch 2: granted
  19.932050  c1 is candidate in quorum epoch 3
  19.932522  c2 is unattached in quorum epoch 3
  19.932522  c2 answers the vote of c1 in epoch 3: granted
  19.932900  c1 is leader in quorum epoch 3
  19.932900  c1 appends metadata: leo 24 → 25
  19.933372  c2 is follower in quorum epoch 3
  19.934224  c2 copies metadata: leo 18 → 25
  19.934697  c1 commits metadata: hw 25
  19.934697  c1 is the active controller in epoch 3
  19.934697    -- A second controller restores the majority.
  20.135599  b1 learns that c1 leads the quorum
  20.139114  b2 learns that c1 leads the quorum
  28.959697  c1 appends metadata: leo 42 → 45
  28.960075  c2 copies metadata: leo 42 → 45
  28.960548  c1 commits metadata: hw 45
  28.960548  c1 orders-0: isr 1,2,3 → 1,2
  28.960548  c1 fences b3
  28.960910  b1 (leader) orders-0: hw 2 → 3
  28.986536  b2 (follower) orders-0: hw 2 → 3
  28.986536    -- Broker 3 is out of the ISR, and record A is committed.
