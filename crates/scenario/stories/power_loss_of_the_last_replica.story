# The last in-sync replica loses a record in a power cut. It isn't re-elected, because the ELR has a replica with every committed record.
# Source: PartitionChangeBuilder.populateTargetElr; ReplicationControlManager.handleBrokerShutdown; KIP-966.
cluster brokers=3
topic orders.placed assignment=1,2,3 min.insync.replicas=2 flush.messages=2
producer order-service
produce orders.placed m{n} count=2 from=order-service
settle
produce orders.placed m2 from=order-service
settle
run 6s
expect orders.placed-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=3 hw=3
begin
say start "All three brokers have three acknowledged records." "With flush.messages=2, each broker has flushed m0 and m1 to disk. The third record, m2, is only in memory."
focus orders.placed-0@2
expect b1.orders.placed-0 leo=3 flushed=2
expect b2.orders.placed-0 leo=3 flushed=2
expect b3.orders.placed-0 leo=3 flushed=2
run 20ms
isolate b2
run until orders.placed-0 isr=1,3 max=20s
say two "Broker 2 is cut off, fenced and removed from the ISR." "Once the leader learns of this, the other two brokers can commit records without broker 2. That makes broker 2 ineligible to become leader."
expect orders.placed-0 leader=1 epoch=0 partition-epoch=1 elr=
isolate b3
run until orders.placed-0 isr=1 max=20s
say one "Broker 3 is cut off too, but stays eligible for leadership." "It joins the ELR. The high watermark can't advance with too few in-sync replicas, so broker 3 is guaranteed to have every committed record."
expect orders.placed-0 leader=1 epoch=0 partition-epoch=2 elr=3
run 1s
power-loss b1
expect b1.orders.placed-0 leo=2
say dark "Broker 1 is down, and its copy of m2 is gone." "Broker 1 lost power before m2 reached the disk, and acks=all only guarantees replication, not a flush. The two remaining copies are on unreachable brokers."
focus orders.placed-0@2
run until orders.placed-0 leader=none max=20s
expect orders.placed-0 epoch=1 partition-epoch=3 isr= elr=1,3 last-known-elr=1
run 1s
start b1
run until orders.placed-0 elr=3 max=20s
say not-you "Broker 1 comes back first, but it can't be elected." "It didn't shut down cleanly, so it isn't eligible. Before Kafka 4.0, it would have become the leader, and the others would have truncated m2."
show for 500ms
run until b1 state=running
run 1s
expect orders.placed-0 leader=none epoch=1 partition-epoch=4 isr= elr=3 last-known-elr=1
heal b2
run until b2 state=running max=20s
run 1s
say two-back "Broker 2 is back, but it can't be elected either." "It has m2, but the controller has no way of knowing that, so the partition stays offline."
expect orders.placed-0 leader=none epoch=1 partition-epoch=4
heal b3
run until orders.placed-0 leader=3 max=20s
say three-back "Broker 3 comes back and is elected leader." "It is the only replica that the controller knows to have every committed record."
show until b3.orders.placed-0 role=leader
expect orders.placed-0 epoch=2 partition-epoch=5 isr=3 elr= last-known-elr=
settle
expect b1.orders.placed-0 leo=3 hw=3
expect b1.orders.placed-0@2 key=m2 epoch=0
expect orders.placed-0 leader=3 epoch=2 partition-epoch=7 isr=1,2,3 leo=3 hw=3
say end "Record m2 is back on all three brokers." "With min.insync.replicas=2, only two copies are guaranteed. A record survives one power loss, but may be lost if both brokers holding it lose power before a flush."
focus orders.placed-0@2
run 20ms
---
   0.000000    -- All three brokers have three acknowledged records.
   0.020000  > isolate b2
   0.020000  c1>b2 is cut
   0.020000  b2>c1 is cut
   0.020000  b1>b2 is cut
   0.020000  b2>b1 is cut
   0.020000  b2>b3 is cut
   0.020000  b3>b2 is cut
   8.625233  c1 orders.placed-0: isr 1,2,3 → 1,3
   8.625233  c1 fences b2
   8.625233    -- Broker 2 is cut off, fenced and removed from the ISR.
   8.625233  > isolate b3
   8.625233  c1>b3 is cut
   8.625233  b3>c1 is cut
   8.625233  b1>b3 is cut
   8.625233  b3>b1 is cut
  16.510233  c1 orders.placed-0: isr 1,3 → 1
  16.510233  c1 orders.placed-0: elr none → 3
  16.510233  c1 fences b3
  16.510233    -- Broker 3 is cut off too, but stays eligible for leadership.
  17.510233  > power-loss b1
  17.510233  b1 truncates orders.placed-0: leo 3 → 2
  17.510233  b1 loses power
  17.510233    -- Broker 1 is down, and its copy of m2 is gone.
  26.645233  c1 orders.placed-0: isr 1 → none
  26.645233  c1 orders.placed-0: elr 3 → 1,3
  26.645233  c1 orders.placed-0: leader b1 → none in epoch 1, partition epoch 3
  26.645233  c1 fences b1
  27.645233  > start b1
  27.645233  b1 starts
  27.645686  c1 orders.placed-0: elr 1,3 → 3
  27.645686  c1 registers b1, broker epoch 21
  27.645686    -- Broker 1 comes back first, but it can't be elected.
  27.646048  b1 is offline of orders.placed-0 in epoch 1: leo 2, hw 2
  27.646048  b1 (follower) orders.placed-0: hw 0 → 2
  27.658131  c1 unfences b1
  28.658131  > heal b2
  28.658131  c1>b2 is whole
  28.658131  b2>c1 is whole
  28.658131  b1>b2 is whole
  28.658131  b2>b1 is whole
  28.658131  b2>b3 is whole
  28.658131  b3>b2 is whole
  28.891693  c1 unfences b2
  29.654671  b2 is offline of orders.placed-0 in epoch 1: leo 3, hw 3
  29.891693    -- Broker 2 is back, but it can't be elected either.
  29.891693  > heal b3
  29.891693  c1>b3 is whole
  29.891693  b3>c1 is whole
  29.891693  b1>b3 is whole
  29.891693  b3>b1 is whole
  29.893805  c1 unfences b3
  29.893805  c1 orders.placed-0: isr none → 3
  29.893805  c1 orders.placed-0: elr 3 → none
  29.893805  c1 orders.placed-0: leader none → b3 in epoch 2, partition epoch 5
  29.893805    -- Broker 3 comes back and is elected leader.
  29.894185  b2 is follower of orders.placed-0 in epoch 2: leo 3, hw 3
  29.894500  b1 is follower of orders.placed-0 in epoch 2: leo 2, hw 2
  30.665779  b3 is leader of orders.placed-0 in epoch 2: leo 3, hw 3
  30.895242  b3 hears that b2 is at 3 of orders.placed-0 (knew -1)
  30.895242  b3 asks for isr 3 → 2,3 of orders.placed-0
  30.895305  b3 hears that b1 is at 2 of orders.placed-0 (knew -1)
  30.895508  b1 copies 2 of orders.placed-0: leo 3, hw 3, epoch 0
  30.895508  b1 (follower) orders.placed-0: hw 2 → 3
  30.895658  c1 orders.placed-0: isr 3 → 2,3
  30.895809  b3 hears that b1 is at 3 of orders.placed-0 (knew 2)
  31.396313  b3 asks for isr 2,3 → 1,2,3 of orders.placed-0
  31.396729  c1 orders.placed-0: isr 2,3 → 1,2,3
  31.397650    -- Record m2 is back on all three brokers.
