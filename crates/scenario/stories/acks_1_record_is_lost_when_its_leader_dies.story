# With acks=1, a record is acknowledged as soon as the leader has it. If the leader dies before a follower fetches it, the record is lost.
# Source: ReplicaManager.appendRecords (acks=1); PartitionChangeBuilder.electLeader; AbstractFetcherThread.truncateOnFetchResponse.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2
producer order-service acks=1
producer careful
consumer reporting
produce orders.placed m0 from=order-service
settle
consume orders.placed-0 from=0 by=reporting
run 6s                                  # replica.high.watermark.checkpoint.interval.ms: broker 1 has written down 1
expect orders.placed-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=1 hw=1
begin
say start "There are three replicas, but the producer waits for only one." "With acks=1, broker 1 responds as soon as the record is in its own log. The followers normally fetch it a moment later."
focus orders.placed-0 order-service
run 20ms
say slow-network "The network between broker 1 and its followers stalls." "Only broker 1's fetch responses are held up. The cluster hasn't noticed yet, so broker 1 is still the leader and all three replicas count as in sync."
show for 550ms
hold b1>b2:fetch
hold b1>b3:fetch
run 600ms
label sent
produce orders.placed m1 from=order-service
run until order-service acknowledged=2
# linger 5 ms, there 0.25 to 0.5 ms, back 0.2 to 0.4 ms
expect time since=sent at=5.45ms..5.9ms
say told "The producer gets an acknowledgement for m1." "Only broker 1 has the record. The high watermark is still 1, so no consumer has seen it."
focus orders.placed-0@1 order-service
expect b1.orders.placed-0 leo=2 hw=1
expect b2.orders.placed-0 leo=1
expect b3.orders.placed-0 leo=1
expect reporting.orders.placed-0 position=1
run 100ms
label crashed
crash b1
release all
say crash "Broker 1 has crashed, but the cluster hasn't noticed yet." "The bar shows the time left in broker 1's session. The controller waits for 9 seconds after the last heartbeat before it treats a broker as down."
focus b1
run until orders.placed-0 leader=2 max=20s
# 9 s after the last heartbeat; heartbeats come every 2 s, the check every 1.125 s
expect time since=crashed at=7s..10.2s
say elected "Broker 2 is the new leader, in epoch 1." "Broker 2 has every committed record, but m1 was never committed and isn't in its log. The red mark only shows where m1 would have been."
focus orders.placed-0
show for 5ms
expect orders.placed-0 leader=2 epoch=1 partition-epoch=1 isr=2,3 elr=
run until b2.orders.placed-0 role=leader
expect b2.orders.placed-0 leo=1 epoch=1 epochs=0@0,1@1
run until b3.orders.placed-0 role=follower epoch=1
run 1s
produce orders.placed m2 from=careful
run until careful acknowledged=1
say reused "Offset 1 now holds a different record, m2." "The red mark for m1 is only an annotation, and the real logs on brokers 2 and 3 have no gap. The consumer reads m2 and never sees m1."
focus orders.placed-0@1
show for 10ms
expect orders.placed-0@1 key=m2 epoch=1 producer=careful
expect orders.placed-0 leo=2 hw=2
run until reporting.orders.placed-0 position=2
run 1s
start b1
say return "Broker 1 comes back with m1 in its log." "Broker 1 is now a follower and fetches from offset 2. But the logs have diverged, because at offset 1 the leader has m2, from a newer epoch."
focus orders.placed-0@1 b1
show until b1.orders.placed-0 role=follower
expect b1.orders.placed-0@1 key=m1 epoch=0
run until b1.orders.placed-0 leo=1
say truncated "Broker 1 truncates its log, removing the last copy of m1." "In broker 2's log, epoch 0 ends and epoch 1 starts at offset 1. Broker 1 truncates to that offset and fetches from there to get m2."
expect b1.orders.placed-0 hw=1 epoch=1 role=follower
run until orders.placed-0 isr=1,2,3
settle
expect b1.orders.placed-0@1 key=m2 epoch=1
expect b1.orders.placed-0 leo=2 hw=2 epochs=0@0,1@1
expect b2.orders.placed-0 leo=2 hw=2
expect b3.orders.placed-0 leo=2 hw=2
expect orders.placed-0 leader=2 epoch=1 partition-epoch=2
expect order-service acknowledged=2 failed=0
say end "The producer was told that m1 was written, but it's lost." "You can see the loss here, but the producer never finds out. With acks=all, it would have waited until the followers had the record."
focus order-service orders.placed-0
run 20ms
---
   0.000000    -- There are three replicas, but the producer waits for only one.
   0.020000    -- The network between broker 1 and its followers stalls.
   0.020000  > hold b1>b2:fetch
   0.020000  b1>b2:fetch is held
   0.020000  > hold b1>b3:fetch
   0.020000  b1>b3:fetch is held
   0.620000  > produce orders.placed m1 from=order-service
   0.625000  order-service sends 1 record of orders.placed-0 to b1
   0.625374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.625374  b1 answers the produce of order-service to orders.placed-0: NONE
   0.625673  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
   0.625673    -- The producer gets an acknowledgement for m1.
   0.725673  > crash b1
   0.725673  b1 crashes
   0.725673  > release all
   0.725673  b1>b2:fetch is whole
   0.725673  b1>b3:fetch is whole
   0.725673    -- Broker 1 has crashed, but the cluster hasn't noticed yet.
   9.227441  c1 orders.placed-0: isr 1,2,3 → 2,3
   9.227441  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
   9.227441  c1 fences b1
   9.227441    -- Broker 2 is the new leader, in epoch 1.
   9.227774  b3 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   9.227821  b2 is leader of orders.placed-0 in epoch 1: leo 1, hw 1
   9.228135  b2 hears that b3 is at 1 of orders.placed-0 (knew -1)
  10.227821  > produce orders.placed m2 from=careful
  10.233451  careful sends 1 record of orders.placed-0 to b2
  10.233801  b2 appends 1 of orders.placed-0: leo 2, hw 1, epoch 1
  10.234090  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 1
  10.234451  b2 hears that b3 is at 2 of orders.placed-0 (knew 1)
  10.234451  b2 (leader) orders.placed-0: hw 1 → 2
  10.234451  b2 answers the produce of careful to orders.placed-0: NONE
  10.234731  careful is told: 1 record acknowledged, from 1 of orders.placed-0
  10.234731    -- Offset 1 now holds a different record, m2.
  10.234744  reporting reads orders.placed-0 from 1, position 2
  10.734740  b3 (follower) orders.placed-0: hw 1 → 2
  11.234744  > start b1
  11.234744  b1 starts
  11.234744    -- Broker 1 comes back with m1 in its log.
  11.235197  c1 registers b1, broker epoch 16
  11.235559  b1 is follower of orders.placed-0 in epoch 1: leo 2, hw 1
  11.235559  b1 (follower) orders.placed-0: hw 0 → 1
  11.236282  b1 truncates orders.placed-0: leo 2 → 1
  11.236282    -- Broker 1 truncates its log, removing the last copy of m1.
  11.236671  b2 hears that b1 is at 1 of orders.placed-0 (knew -1)
  11.237005  b1 copies 1 of orders.placed-0: leo 2, hw 2, epoch 1
  11.237005  b1 (follower) orders.placed-0: hw 1 → 2
  11.237394  b2 hears that b1 is at 2 of orders.placed-0 (knew 1)
  11.247642  c1 unfences b1
  11.738117  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
  11.738592  c1 orders.placed-0: isr 2,3 → 1,2,3
  11.738972    -- The producer was told that m1 was written, but it's lost.
