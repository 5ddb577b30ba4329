# What if a leader accepted fetches from any leader epoch, as it did before 2.1?
# Source: Partition.checkCurrentLeaderEpoch; KIP-320. Since 4.0 broker 3 would not append records of an epoch it does not know either; that rule is off too.
cluster brokers=3 replica.lag.time.max.ms=600 replica.fetch.backoff.ms=100
topic orders.placed assignment=1,2,3
rule fetch-fenced-by-leader-epoch off
rule records-of-known-epochs off
produce orders.placed k0 acks=1
settle
run 700ms
begin
say start "Three replicas are in sync, in epoch 0." "In this story, leaders don't check the epoch of a fetch. Broker 3 is going to miss the next two elections."
focus orders.placed-0 b3
run 20ms
hold b1-c1
run until orders.placed-0 leader=2 max=20s
hold c1>b3:metadata                     # the news of epoch 1 waits at its door
run until b2.orders.placed-0 role=leader
release b1-c1
run until orders.placed-0 isr=1,2,3 max=20s
run 10ms
hold c1>b2:metadata                     # nor will broker 2 hear of the next election
elect preferred orders.placed-0
run until b1.orders.placed-0 role=leader epoch=2
say three "Broker 1 leads in epoch 2, but each broker's epoch is different." "The metadata updates for brokers 2 and 3 are being held. Broker 2 thinks it is still the leader in epoch 1, and broker 3 is still in epoch 0."
expect b2.orders.placed-0 role=leader epoch=1
expect b3.orders.placed-0 epoch=0
run 950ms
say counted "Broker 3 fetches and stays in the ISR, unlike broker 2." "The leader, in epoch 2, counts broker 3's fetches even though they are from epoch 0. Broker 2 thinks it is the leader, so it doesn't fetch and has dropped out."
produce orders.placed k1 acks=all
run 150ms
expect orders.placed-0 isr=1,3 leo=2 hw=2
expect b3.orders.placed-0 leo=2
step c1>b3:metadata
run 100ms
say truncated "Broker 3 learns of epoch 1 and truncates k1." "Broker 3 truncated its log to match broker 2, which is no longer the leader. Even so, broker 3 is still in the ISR in epoch 2."
expect b3.orders.placed-0 leo=1
expect finding I-10 I-09 I-11 I-13
crash b1
run 12s
release all
run 1s
say lost "Broker 3 becomes the leader without k1." "That record was acknowledged with acks=all, and now it is lost. The controller did nothing wrong, since it can elect any member of the ISR."
expect orders.placed-0 leader=3
expect finding I-12 I-16 I-20
run 20ms
---
   0.000000    -- Three replicas are in sync, in epoch 0.
   0.020000  > hold b1-c1
   0.020000  c1>b1 is held
   0.020000  b1>c1 is held
   8.902441  c1 orders.placed-0: isr 1,2,3 → 2,3
   8.902441  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
   8.902441  c1 fences b1
   8.902441  > hold c1>b3:metadata
   8.902441  c1>b3:metadata is held
   8.902821  b2 is leader of orders.placed-0 in epoch 1: leo 1, hw 1
   8.902821  > release b1-c1
   8.902821  c1>b1 is whole
   8.902821  b1>c1 is whole
   8.902821  c1 unfences b1
   8.903183  b1 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   8.903572  b2 hears that b1 is at 1 of orders.placed-0 (knew -1)
   9.404295  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
   9.404770  c1 orders.placed-0: isr 2,3 → 1,2,3
   9.414770  > hold c1>b2:metadata
   9.414770  c1>b2:metadata is held
   9.414770  > elect preferred orders.placed-0
   9.415231  c1 orders.placed-0: leader b2 → b1 in epoch 2, partition epoch 3
   9.415593  b1 is leader of orders.placed-0 in epoch 2: leo 1, hw 1
   9.415593    -- Broker 1 leads in epoch 2, but each broker's epoch is different.
   9.415600  admin has the answer to ElectLeaders
   9.505919  b1 hears that b3 is at 1 of orders.placed-0 (knew -1)
   9.590006  b2 asks for isr 1,2,3 → 1,2 of orders.placed-0
   9.590481  c1 refuses the isr that b2 asks for of orders.placed-0: FENCED_LEADER_EPOCH
  10.189886  b1 asks for isr 1,2,3 → 1,3 of orders.placed-0
  10.190339  c1 orders.placed-0: isr 1,2,3 → 1,3
  10.365593    -- Broker 3 fetches and stays in the ISR, unlike broker 2.
  10.365593  > produce orders.placed k1 acks=all
  10.365593  producer-acks-all starts
  10.467513  producer-acks-all sends 1 record of orders.placed-0 to b1
  10.467856  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 2
  10.468059  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 2
  10.468312  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
  10.468312  b1 (leader) orders.placed-0: hw 1 → 2
  10.468312  b1 answers the produce of producer-acks-all to orders.placed-0: NONE
  10.468586  producer-acks-all is told: 1 record acknowledged, from 1 of orders.placed-0
  10.515593  > step c1>b3:metadata
  10.515593  b3 is follower of orders.placed-0 in epoch 1: leo 2, hw 1
  10.516893  b3 truncates orders.placed-0: leo 2 → 1
  10.516893  ! I-09 does not hold for orders.placed-0 (b1, b3): offset=1 high_watermark=2
  10.516893  ! I-10 does not hold for orders.placed-0 (b1, b3): offset=1 high_watermark=2
  10.516893  ! I-11 does not hold for orders.placed-0 (b1, b3): log_end_offset=1 high_watermark=2
  10.516893  ! I-13 does not hold for orders.placed-0 (b3): log_end_offset=1 committed=2
  10.517254  b2 hears that b3 is at 1 of orders.placed-0 (knew -1)
  10.615593    -- Broker 3 learns of epoch 1 and truncates k1.
  10.615593  > crash b1
  10.615593  b1 crashes
  17.912441  c1 orders.placed-0: isr 1,3 → 3
  17.912441  c1 orders.placed-0: leader b1 → b3 in epoch 3, partition epoch 5
  17.912441  c1 fences b1
  22.615593  > release all
  22.615593  c1>b2:metadata is whole
  22.615593  c1>b3:metadata is whole
  22.615593  b2 is follower of orders.placed-0 in epoch 3: leo 1, hw 1
  22.615593  b3 is leader of orders.placed-0 in epoch 3: leo 1, hw 1
  22.615593  ! I-12 does not hold for orders.placed-0 (b3): log_end_offset=1 committed=2
  22.615593  ! I-16 does not hold for orders.placed-0 (b3): high_watermark=1 reached_before=2
  22.615593  ! I-20 does not hold for orders.placed-0 (b3): offset=1 record=0
  22.616650  b3 hears that b2 is at 1 of orders.placed-0 (knew -1)
  22.616650  b3 asks for isr 3 → 2,3 of orders.placed-0
  22.617066  c1 orders.placed-0: isr 3 → 2,3
  23.615593    -- Broker 3 becomes the leader without k1.
