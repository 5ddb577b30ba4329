# What if a follower kept fetching with the old epoch when the same leader started a new one?
# Source: ReplicaManager.makeFollowers, AbstractFetcherManager.addFetcherForPartitions; KIP-320.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
rule new-epoch-restarts-fetching off
produce orders.placed k0 acks=1
settle
run 700ms
begin
say start "Three replicas are in sync, in epoch 0." "Broker 3 is going to miss two elections. Broker 2 will win the first, and broker 1 will take over again in the second."
focus orders.placed-0 b3 epochs
cut b3-c1:metadata
crash b1
run until orders.placed-0 leader=2 max=20s
start b1
run until orders.placed-0 isr=1,2,3 max=20s
elect preferred orders.placed-0
run until b1.orders.placed-0 role=leader epoch=2
say again "Broker 1 leads in epoch 2, but broker 3 doesn't know." "Broker 3 is cut off from the controller's updates, so it thinks broker 1 still leads in epoch 0. For a moment, broker 2 also thinks it is still the leader."
expect b3.orders.placed-0 epoch=0
heal b3-c1:metadata
run until b3.orders.placed-0 epoch=2 max=20s
produce orders.placed k1 acks=1
run 60s
say out "Broker 3 is up and connected, but out of the ISR." "It knows about epoch 2, yet a minute later it still doesn't have k1. Its fetcher wasn't restarted, so it keeps sending the old epoch, which the leader rejects."
expect orders.placed-0 isr=1,2
run 120s
say for-ever "Two minutes later, the follower still hasn't rejoined." "It would stay out of the ISR forever. A real follower restarts its fetcher in each new epoch and would be back within a second."
expect orders.placed-0 isr=1,2
expect b3.orders.placed-0 leo=1
run 20ms
---
   0.000000    -- Three replicas are in sync, in epoch 0.
   0.000000  > cut b3-c1:metadata
   0.000000  c1>b3:metadata is cut
   0.000000  b3>c1:metadata is cut
   0.000000  > crash b1
   0.000000  b1 crashes
   8.902441  c1 orders.placed-0: isr 1,2,3 → 2,3
   8.902441  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
   8.902441  c1 fences b1
   8.902441  > start b1
   8.902441  b1 starts
   8.902821  b2 is leader of orders.placed-0 in epoch 1: leo 1, hw 1
   8.902894  c1 registers b1, broker epoch 15
   8.903256  b1 is follower of orders.placed-0 in epoch 1: leo 1, hw 0
   8.903645  b2 hears that b1 is at 1 of orders.placed-0 (knew -1)
   8.915339  c1 unfences b1
   9.403979  b1 (follower) orders.placed-0: hw 0 → 1
   9.404368  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
   9.404843  c1 orders.placed-0: isr 2,3 → 1,2,3
   9.404843  > elect preferred orders.placed-0
   9.405304  c1 orders.placed-0: leader b2 → b1 in epoch 2, partition epoch 3
   9.405673  admin has the answer to ElectLeaders
   9.406020  b1 is leader of orders.placed-0 in epoch 2: leo 1, hw 1
   9.406020    -- Broker 1 leads in epoch 2, but broker 3 doesn't know.
   9.406020  > heal b3-c1:metadata
   9.406020  c1>b3:metadata is whole
   9.406020  b3>c1:metadata is whole
   9.406078  b2 is follower of orders.placed-0 in epoch 2: leo 1, hw 1
   9.407248  b1 hears that b2 is at 1 of orders.placed-0 (knew -1)
   9.544297  b3 is follower of orders.placed-0 in epoch 2: leo 1, hw 1
   9.544297  > produce orders.placed k1 acks=1
   9.549970  producer sends 1 record of orders.placed-0 to b1
   9.550344  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 2
   9.550344  b1 answers the produce of producer to orders.placed-0: NONE
   9.550643  producer is told: 1 record acknowledged, from 1 of orders.placed-0
   9.550678  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 2
   9.551096  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
  53.903256  b1 asks for isr 1,2,3 → 1,2 of orders.placed-0
  53.903709  c1 orders.placed-0: isr 1,2,3 → 1,2
  53.904071  b1 has isr 1,2 of orders.placed-0
  53.904071  b1 (leader) orders.placed-0: hw 1 → 2
  54.117606  b2 (follower) orders.placed-0: hw 1 → 2
  69.544297    -- Broker 3 is up and connected, but out of the ISR.
 189.544297    -- Two minutes later, the follower still hasn't rejoined.
