# In Kafka 3.9, the last member of the ISR is re-elected even if it has lost records. The eligible leader replicas of 4.x prevent that.
# Source: PartitionChangeBuilder.build and ReplicationControlManager.handleBrokerUnfenced of 3.9; KIP-966.
cluster brokers=3 kafka=3.9
topic orders assignment=1,2,3 min.insync.replicas=2 flush.messages=2
producer shop
produce orders m{n} count=2 from=shop
settle
produce orders m2 from=shop
settle
run 6s
begin
say start "This Kafka 3.9 cluster has three acknowledged records." "All three brokers have flushed m0 and m1 to disk, but m2 is only in memory."
focus orders-0@2
expect b1.orders-0 leo=3 flushed=2
expect shop acknowledged=3
run 20ms
isolate b2
run until orders-0 isr=1,3 max=20s
isolate b3
run until orders-0 isr=1 max=20s
say alone "Brokers 2 and 3 are cut off and have left the ISR." "Broker 3 still has every committed record. Kafka 4.x can track that in the ELR, but 3.9 can't."
focus orders-0
expect orders-0 leader=1 elr=
run 1s
power-loss b1
say dark "Broker 1 loses power, and its copy of m2 is gone." "In Kafka 3.9, the last member of the ISR isn't removed, so only broker 1 can be elected next."
focus orders-0@2 b1
expect b1.orders-0 leo=2
run until orders-0 leader=none max=20s
expect orders-0 isr=1
run 1s
start b1
run until orders-0 leader=1 max=20s
run until b1.orders-0 role=leader
say leads "Broker 1 is the leader again, but it no longer has m2." "In Kafka 3.9, the controller ignores the unclean shutdown. With the ELR, it would have waited for broker 3."
focus orders-0@2 b1
run 1s
heal b2
heal b3
run until orders-0 isr=1,2,3 max=40s
say end "The other brokers truncate m2, which the ELR would have kept." "Clusters created with 4.1 or later have the ELR enabled. After an upgrade, enable it by setting the eligible.leader.replicas.version feature to 1."
focus orders-0@2 shop
expect shop lost=1
expect orders-0 leo=2
run 20ms
---
   0.000000    -- This Kafka 3.9 cluster has three acknowledged records.
   0.020000  > isolate b2
   0.020000  c1>b2 is cut
   0.020000  b2>c1 is cut
   0.020000  b1>b2 is cut
   0.020000  b2>b1 is cut
   0.020000  b2>b3 is cut
   0.020000  b3>b2 is cut
   7.890839  c1 orders-0: isr 1,2,3 → 1,3
   7.890839  c1 fences b2
   7.890839  > isolate b3
   7.890839  c1>b3 is cut
   7.890839  b3>c1 is cut
   7.890839  b1>b3 is cut
   7.890839  b3>b1 is cut
  15.893140  c1 orders-0: isr 1,3 → 1
  15.893140  c1 fences b3
  15.893140    -- Brokers 2 and 3 are cut off and have left the ISR.
  16.893140  > power-loss b1
  16.893140  b1 truncates orders-0: leo 3 → 2
  16.893140  b1 loses power
  16.893140    -- Broker 1 loses power, and its copy of m2 is gone.
  23.897097  c1 orders-0: leader b1 → none in epoch 1, partition epoch 3
  23.897097  c1 fences b1
  24.897097  > start b1
  24.897097  b1 starts
  24.897550  c1 registers b1, broker epoch 19
  24.897912  b1 is offline of orders-0 in epoch 1: leo 2, hw 2
  24.897912  b1 (follower) orders-0: hw 0 → 2
  24.909995  c1 unfences b1
  24.909995  c1 orders-0: leader none → b1 in epoch 2, partition epoch 4
  24.910357  b1 is leader of orders-0 in epoch 2: leo 2, hw 2
  24.910357    -- Broker 1 is the leader again, but it no longer has m2.
  25.910357  > heal b2
  25.910357  c1>b2 is whole
  25.910357  b2>c1 is whole
  25.910357  b1>b2 is whole
  25.910357  b2>b1 is whole
  25.910357  b2>b3 is whole
  25.910357  b3>b2 is whole
  25.910357  > heal b3
  25.910357  c1>b3 is whole
  25.910357  b3>c1 is whole
  25.910357  b1>b3 is whole
  25.910357  b3>b1 is whole
  26.093805  c1 unfences b3
  26.154766  b2 is follower of orders-0 in epoch 2: leo 3, hw 3
  26.164364  b3 is follower of orders-0 in epoch 2: leo 3, hw 3
  26.491693  c1 unfences b2
  31.009776  b2 truncates orders-0: leo 3 → 2
  31.009776  b2 (follower) orders-0: hw 3 → 2
  32.010194  b1 hears that b2 is at 2 of orders-0 (knew -1)
  32.010194  b1 asks for isr 1 → 1,2 of orders-0
  32.010647  c1 orders-0: isr 1 → 1,2
  38.512341  b3 truncates orders-0: leo 3 → 2
  38.512341  b3 (follower) orders-0: hw 3 → 2
  39.512594  b1 hears that b3 is at 2 of orders-0 (knew -1)
  39.512594  b1 asks for isr 1,2 → 1,2,3 of orders-0
  39.513047  c1 orders-0: isr 1,2 → 1,2,3
  39.513047    -- The other brokers truncate m2, which the ELR would have kept.
