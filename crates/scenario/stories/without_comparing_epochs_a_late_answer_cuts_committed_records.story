# What if a follower accepted a response to a fetch from an earlier leader epoch, as it did before 4.0?
# Source: AbstractFetcherThread.processFetchRequest; KAFKA-18723.
cluster brokers=3
topic orders.placed assignment=3,1,2/1,2,3 min.insync.replicas=2
rule answer-is-for-present-epoch off
producer app
produce orders.placed k0 from=app partition=0
settle
run 700ms
begin
say start "Broker 3 is the leader of partition 0, in epoch 0." "Broker 3 will crash when only broker 2 has copied the latest record. Broker 1 will then become the leader without that record."
focus orders.placed-0 b2
hold b3>b1:fetch
produce orders.placed k1 acks=1 partition=0
run until b2.orders.placed-0 leo=2
crash b3
release b3>b1:fetch
hold b1>b2:fetch                        # the new leader's answer will be late
run until b2.orders.placed-0 epoch=1 max=20s
step b1>b2:fetch                        # an answer about the other partition
run 10ms
say answer "Broker 2 still has k1, and the leader's response is being held." "Broker 3 has crashed, and broker 1 now leads partition 0 in epoch 1, without k1. The held response will tell broker 2 to truncate to offset 1."
expect b1.orders.placed-0 role=leader leo=1
start b3
run until orders.placed-0 isr=1,2,3 max=20s
run until orders.placed-1 isr=1,2,3 max=20s
elect preferred orders.placed-0
run until b2.orders.placed-0 epoch=2
run until b2.orders.placed-0 leo=1 max=10s
say third "Broker 3 leads again in epoch 2, and broker 2 truncates k1." "Broker 2's log for partition 0 now matches broker 3's, which no longer has k1. The response from broker 1 to an earlier fetch is still being held."
expect b2.orders.placed-0 leo=1
produce orders.placed k2 from=app partition=0
run 2s
expect app acknowledged=2
stop b3
run until b2.orders.placed-0 epoch=3 max=20s
say fits "Record k2 is committed, and broker 1 is the leader again." "Broker 3 is shutting down. Since k2 reuses the offset of the lost k1, broker 2 requests offset 2 again, now in epoch 3. The stale response is still held."
expect b2.orders.placed-0 leo=2
step b1>b2:fetch
run 10ms
say cut "Broker 2 truncates k2, even though it is committed." "Broker 2 acted on a stale response to a fetch it sent when it still had k1, so its log now ends at offset 1. The new response that would restore k2 is being held."
expect b2.orders.placed-0 leo=1
expect orders.placed-0 isr=1,2 leo=2 hw=2
expect finding I-10 I-09 I-11 I-13
crash b1
run until orders.placed-0 epoch=4 max=20s
run 100ms
say lost "Broker 2 becomes the leader without k2." "That record was acknowledged with acks=all, and now it is lost. Brokers 1 and 3 still have it, but neither is in the ISR."
expect orders.placed-0 leader=2
expect finding I-12 I-16 I-20
release all
run 20ms
---
   0.000000    -- Broker 3 is the leader of partition 0, in epoch 0.
   0.000000  > hold b3>b1:fetch
   0.000000  b3>b1:fetch is held
   0.000000  > produce orders.placed k1 acks=1 partition=0
   0.000000  producer starts
   0.006857  producer sends 1 record of orders.placed-0 to b3
   0.007203  b3 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.007203  b3 answers the produce of producer to orders.placed-0: NONE
   0.007480  producer is told: 1 record acknowledged, from 1 of orders.placed-0
   0.007492  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.007492  > crash b3
   0.007492  b3 crashes
   0.007492  > release b3>b1:fetch
   0.007492  b3>b1:fetch is whole
   0.007492  > hold b1>b2:fetch
   0.007492  b1>b2:fetch is held
   8.805850  c1 orders.placed-0: isr 3,1,2 → 1,2
   8.805850  c1 orders.placed-0: leader b3 → b1 in epoch 1, partition epoch 1
   8.805850  c1 orders.placed-1: isr 1,2,3 → 1,2
   8.805850  c1 fences b3
   8.806212  b1 is leader of orders.placed-0 in epoch 1: leo 1, hw 1
   8.806230  b2 is follower of orders.placed-0 in epoch 1: leo 2, hw 1
   8.806230  > step b1>b2:fetch
   8.816230    -- Broker 2 still has k1, and the leader's response is being held.
   8.816230  > start b3
   8.816230  b3 starts
   8.816646  c1 registers b3, broker epoch 18
   8.816979  b3 is follower of orders.placed-0 in epoch 1: leo 2, hw 0
   8.816979  b3 is follower of orders.placed-1 in epoch 0: leo 0, hw 0
   8.817435  b3 truncates orders.placed-0: leo 2 → 1
   8.817688  b1 hears that b3 is at 1 of orders.placed-0 (knew -1)
   8.828893  c1 unfences b3
   9.318144  b1 asks for isr 1,2 → 1,2,3 of orders.placed-0
   9.318144  b1 asks for isr 1,2 → 1,2,3 of orders.placed-1
   9.318597  c1 orders.placed-0: isr 1,2 → 1,2,3
   9.319412  c1 orders.placed-1: isr 1,2 → 1,2,3
   9.319412  > elect preferred orders.placed-0
   9.319873  c1 orders.placed-0: leader b1 → b3 in epoch 2, partition epoch 3
   9.320242  admin has the answer to ElectLeaders
   9.320494  b3 is leader of orders.placed-0 in epoch 2: leo 1, hw 0
   9.320589  b1 is follower of orders.placed-0 in epoch 2: leo 1, hw 1
   9.320687  b2 is follower of orders.placed-0 in epoch 2: leo 2, hw 1
   9.321360  b2 truncates orders.placed-0: leo 2 → 1
   9.321360    -- Broker 3 leads again in epoch 2, and broker 2 truncates k1.
   9.321360  > produce orders.placed k2 from=app partition=0
   9.321394  b3 hears that b1 is at 1 of orders.placed-0 (knew -1)
   9.321744  b3 hears that b2 is at 1 of orders.placed-0 (knew -1)
   9.321744  b3 (leader) orders.placed-0: hw 0 → 1
   9.327222  app sends 1 record of orders.placed-0 to b3
   9.327701  b3 appends 1 of orders.placed-0: leo 2, hw 1, epoch 2
   9.327904  b1 copies 1 of orders.placed-0: leo 2, hw 1, epoch 2
   9.327990  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 2
   9.328205  b3 hears that b1 is at 2 of orders.placed-0 (knew 1)
   9.328374  b3 hears that b2 is at 2 of orders.placed-0 (knew 1)
   9.328374  b3 (leader) orders.placed-0: hw 1 → 2
   9.328374  b3 answers the produce of app to orders.placed-0: NONE
   9.328757  app is told: 1 record acknowledged, from 1 of orders.placed-0
   9.828408  b1 (follower) orders.placed-0: hw 1 → 2
   9.828663  b2 (follower) orders.placed-0: hw 1 → 2
  11.321360  > stop b3
  11.321776  c1 lets b3 shut down
  11.321776  c1 orders.placed-0: isr 1,2,3 → 1,2
  11.321776  c1 orders.placed-0: leader b3 → b1 in epoch 3, partition epoch 4
  11.321776  c1 orders.placed-1: isr 1,2,3 → 1,2
  11.322109  b3 is follower of orders.placed-0 in epoch 3: leo 2, hw 2
  11.322138  b1 is leader of orders.placed-0 in epoch 3: leo 2, hw 2
  11.322156  b2 is follower of orders.placed-0 in epoch 3: leo 2, hw 2
  11.322156    -- Record k2 is committed, and broker 1 is the leader again.
  11.322156  > step b1>b2:fetch
  11.322156  b2 truncates orders.placed-0: leo 2 → 1
  11.322156  b2 (follower) orders.placed-0: hw 2 → 1
  11.322156  ! I-09 does not hold for orders.placed-0 (b1, b2): offset=1 high_watermark=2
  11.322156  ! I-10 does not hold for orders.placed-0 (b1, b2): offset=1 high_watermark=2
  11.322156  ! I-11 does not hold for orders.placed-0 (b1, b2): log_end_offset=1 high_watermark=2
  11.322156  ! I-13 does not hold for orders.placed-0 (b2): log_end_offset=1 committed=2
  11.322574  b1 hears that b2 is at 1 of orders.placed-0 (knew -1)
  11.332156    -- Broker 2 truncates k2, even though it is committed.
  11.332156  > crash b1
  11.332156  b1 crashes
  20.065850  c1 orders.placed-0: isr 1,2 → 2
  20.065850  c1 orders.placed-0: elr none → 1
  20.065850  c1 orders.placed-0: leader b1 → b2 in epoch 4, partition epoch 5
  20.065850  c1 orders.placed-1: isr 1,2 → 2
  20.065850  c1 orders.placed-1: elr none → 1
  20.065850  c1 orders.placed-1: leader b1 → b2 in epoch 1, partition epoch 4
  20.065850  c1 fences b1
  20.066183  b3 is follower of orders.placed-0 in epoch 4: leo 2, hw 2
  20.066183  b3 is follower of orders.placed-1 in epoch 1: leo 0, hw 0
  20.066230  b2 is leader of orders.placed-0 in epoch 4: leo 1, hw 1
  20.066230  b2 is leader of orders.placed-1 in epoch 1: leo 0, hw 0
  20.066230  ! I-12 does not hold for orders.placed-0 (b2): log_end_offset=1 committed=2
  20.066230  ! I-16 does not hold for orders.placed-0 (b2): high_watermark=1 reached_before=2
  20.066230  ! I-20 does not hold for orders.placed-0 (b2): offset=1 record=1
  20.165850    -- Broker 2 becomes the leader without k2.
  20.165850  > release all
  20.165850  b1>b2:fetch is whole
