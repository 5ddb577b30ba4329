# With a single replica, every write is committed immediately, but the data is unavailable whenever that broker is down.
# Source: Partition.maybeIncrementLeaderHW; PartitionChangeBuilder; KIP-966.
cluster brokers=3
topic notes assignment=1
topic orders.placed assignment=1,2,3
producer order-service
produce notes warm-up from=order-service
produce orders.placed warm-up from=order-service
settle
run 700ms
begin
say start "The notes topic has one replica, and orders.placed has three." "Broker 1 is the leader of both, and the producer uses acks=all for both."
focus notes-0 orders.placed-0
run 20ms
label sent
produce notes n1 from=order-service
run until order-service acknowledged=3
# linger 5 ms, there 0.25 to 0.5 ms, back 0.2 to 0.4 ms: as with acks=1
expect time since=sent at=5.45ms..5.9ms
say at-once "With one replica, acks=all only waits for the leader." "Broker 1 is the only member of the ISR, so the high watermark advances as soon as it appends n1."
focus notes-0@1 order-service
expect notes-0 leo=2 hw=2 isr=1
run 500ms
label sent-three
produce orders.placed k1 from=order-service
run until order-service acknowledged=4
expect time since=sent-three at=5.9ms..6.8ms
run 20ms
label crashed
crash b1
run until notes-0 leader=none max=20s
# broker.session.timeout.ms 9 s after the last heartbeat; heartbeats come every 2 s, the check every 1.125 s
expect time since=crashed at=7s..10.2s
say gone "The notes topic is offline. Broker 2 takes over orders.placed." "Broker 1 has the only replica of notes, so no other broker can lead it. Kafka doesn't create a replacement replica, so the controller has to wait."
focus notes-0 orders.placed-0
show for 5ms
expect notes-0 isr= elr=1
expect orders.placed-0 leader=2 epoch=1 isr=2,3
run 1s
start b1
run until notes-0 leader=1 max=20s
settle
say back "Broker 1 is back, and the notes topic is online again." "Only the process crashed, so its files are intact. If the disk had been lost, the topic would now be empty."
focus notes-0
expect notes-0 leo=2 hw=2 isr=1 leader=1
expect orders.placed-0 leader=2 isr=1,2,3
run 20ms
---
   0.000000    -- The notes topic has one replica, and orders.placed has three.
   0.020000  > produce notes n1 from=order-service
   0.025000  order-service sends 1 record of notes-0 to b1
   0.025374  b1 appends 1 of notes-0: leo 2, hw 2, epoch 0
   0.025374  b1 (leader) notes-0: hw 1 → 2
   0.025374  b1 answers the produce of order-service to notes-0: NONE
   0.025673  order-service is told: 1 record acknowledged, from 1 of notes-0
   0.025673    -- With one replica, acks=all only waits for the leader.
   0.525673  > produce orders.placed k1 from=order-service
   0.530673  order-service sends 1 record of orders.placed-0 to b1
   0.531047  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.531250  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.531381  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.531503  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   0.531799  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   0.531799  b1 (leader) orders.placed-0: hw 1 → 2
   0.531799  b1 answers the produce of order-service to orders.placed-0: NONE
   0.532098  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
   0.552098  > crash b1
   0.552098  b1 crashes
   8.705535  c1 notes-0: isr 1 → none
   8.705535  c1 notes-0: elr none → 1
   8.705535  c1 notes-0: leader b1 → none in epoch 1, partition epoch 1
   8.705535  c1 orders.placed-0: isr 1,2,3 → 2,3
   8.705535  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
   8.705535  c1 fences b1
   8.705535    -- The notes topic is offline. Broker 2 takes over orders.placed.
   8.705868  b3 is follower of orders.placed-0 in epoch 1: leo 2, hw 1
   8.705915  b2 is leader of orders.placed-0 in epoch 1: leo 2, hw 1
   8.706229  b2 hears that b3 is at 2 of orders.placed-0 (knew -1)
   8.706229  b2 (leader) orders.placed-0: hw 1 → 2
   9.206518  b3 (follower) orders.placed-0: hw 1 → 2
   9.705535  > start b1
   9.705535  b1 starts
   9.705988  c1 notes-0: elr 1 → none
   9.705988  c1 registers b1, broker epoch 18
   9.706350  b1 is offline of notes-0 in epoch 1: leo 2, hw 0
   9.706350  b1 is follower of orders.placed-0 in epoch 1: leo 2, hw 0
   9.706739  b2 hears that b1 is at 2 of orders.placed-0 (knew -1)
   9.718433  c1 unfences b1
   9.718433  c1 notes-0: isr none → 1
   9.718433  c1 notes-0: leader none → b1 in epoch 2, partition epoch 3, unclean
   9.718795  b1 is leader of notes-0 in epoch 2: leo 2, hw 2
   9.718795  b1 (leader) notes-0: hw 0 → 2
  10.207073  b1 (follower) orders.placed-0: hw 0 → 2
  10.207462  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
  10.207937  c1 orders.placed-0: isr 2,3 → 1,2,3
  10.208317    -- Broker 1 is back, and the notes topic is online again.
