# What if the last known leader could be elected while still fenced, as it could before 4.1?
# Source: PartitionChangeBuilder.canElectLastKnownLeader; KAFKA-19522.
cluster brokers=2
topic orders.placed assignment=1,2 min.insync.replicas=2
rule last-known-leader-is-active off
produce orders.placed k0 acks=1
settle
run 700ms
begin
say start "Two replicas are in sync." "Both will crash, starting with broker 2. The controller will remember that broker 1 was the last leader."
focus orders.placed-0
crash b2
run until orders.placed-0 isr=1 max=20s
crash b1
run until orders.placed-0 leader=none max=20s
expect orders.placed-0 elr=1,2 last-known-elr=1
start b2
run 100ms
start b1
run until orders.placed-0 elr= max=20s
say fenced "Broker 1 is elected leader while it is still starting." "It is still fenced, because it hasn't reported that it is ready. Clients would be directed to a leader that doesn't respond."
expect orders.placed-0 leader=1
expect finding I-05 I-17
run 1s
say end "A moment later, broker 1 is ready and acting as leader." "Before Kafka 4.1, there was a check against electing a fenced broker here, but it had no effect."
run 20ms
---
   0.000000    -- Two replicas are in sync.
   0.000000  > crash b2
   0.000000  b2 crashes
   8.902206  c1 orders.placed-0: isr 1,2 → 1
   8.902206  c1 orders.placed-0: elr none → 2
   8.902206  c1 fences b2
   8.902206  > crash b1
   8.902206  b1 crashes
  17.912206  c1 orders.placed-0: isr 1 → none
  17.912206  c1 orders.placed-0: elr 2 → 1,2
  17.912206  c1 orders.placed-0: leader b1 → none in epoch 1, partition epoch 2
  17.912206  c1 fences b1
  17.912206  > start b2
  17.912206  b2 starts
  17.912681  c1 orders.placed-0: elr 1,2 → 1
  17.912681  c1 registers b2, broker epoch 15
  17.913061  b2 is offline of orders.placed-0 in epoch 1: leo 1, hw 0
  17.925246  c1 unfences b2
  18.012206  > start b1
  18.012206  b1 starts
  18.012659  c1 orders.placed-0: isr none → 1
  18.012659  c1 orders.placed-0: elr 1 → none
  18.012659  c1 orders.placed-0: leader none → b1 in epoch 2, partition epoch 4
  18.012659  c1 registers b1, broker epoch 18
  18.012659  ! I-05 does not hold for orders.placed-0 (b1): partition_epoch=4
  18.012659  ! I-17 does not hold for orders.placed-0 (b1): partition_epoch=4
  18.012659    -- Broker 1 is elected leader while it is still starting.
  18.013021  b1 is leader of orders.placed-0 in epoch 2: leo 1, hw 1
  18.013021  b1 (leader) orders.placed-0: hw 0 → 1
  18.013039  b2 is follower of orders.placed-0 in epoch 2: leo 1, hw 0
  18.025104  c1 unfences b1
  19.012659    -- A moment later, broker 1 is ready and acting as leader.
  19.014209  b1 hears that b2 is at 1 of orders.placed-0 (knew -1)
  19.014209  b1 asks for isr 1 → 1,2 of orders.placed-0
  19.014662  c1 orders.placed-0: isr 1 → 1,2
