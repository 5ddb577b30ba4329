# When a broker has several log directories, a failed disk only takes its own replicas offline.
# Source: ReplicaManager.handleLogDirFailure; ReplicationControlManager.handleDirectoriesOffline; KIP-858.
cluster brokers=2 log.dirs=/data/1,/data/2
topic clicks assignment=1,2
topic orders assignment=1,2
producer shop
produce orders o0 from=shop
settle
begin
say start "Broker 1 has two disks and leads a partition on each." "Each replica is stored in one of the directories listed in log.dirs. Broker 1's replica of orders is in /data/2."
focus orders-0 b1
expect b1.clicks-0 dir=/data/1
expect b1.orders-0 dir=/data/2
run 20ms
fail-disk b1 /data/2
settle
say failed "Broker 1's /data/2 disk has failed, so broker 2 leads orders." "Broker 1 detected the problem when a write failed, then reported it to the controller in a heartbeat. There was no need to wait for a session to expire."
focus orders-0 b1 b2
expect orders-0 leader=2 isr=2
run 20ms
say alive "Broker 1 is still up, and still the leader of clicks." "The broker would halt if it lost its last disk or the one that holds its metadata log. Kafka doesn't rebuild the offline replica on the remaining disk."
focus clicks-0 b1
expect clicks-0 leader=1 isr=1,2
run 20ms
stop b1
settle
replace-disk b1 /data/2
start b1
settle
say replaced "After a disk replacement and a restart, the replica is back." "Broker 1 created an empty log and copied orders from broker 2. Until then, the topic had only one working replica, even though every broker was up."
focus orders-0 b1
expect orders-0 isr=1,2
expect b1.orders-0 log=o0 dir=/data/2
run 20ms
---
   0.000000    -- Broker 1 has two disks and leads a partition on each.
   0.020000  > fail-disk b1 /data/2
   3.995201  b1 cannot write to /data/2: disk broken, replicas there: 1
   3.995654  c1 orders-0: isr 1,2 → 2
   3.995654  c1 orders-0: leader b1 → b2 in epoch 1, partition epoch 3
   3.996034  b2 is leader of orders-0 in epoch 1: leo 1, hw 1
   3.996034    -- Broker 1's /data/2 disk has failed, so broker 2 leads orders.
   4.016034    -- Broker 1 is still up, and still the leader of clicks.
   4.036034  > stop b1
   4.036487  c1 lets b1 shut down
   4.036487  c1 clicks-0: isr 1,2 → 2
   4.036487  c1 clicks-0: leader b1 → b2 in epoch 1, partition epoch 3
   4.036849  b1 is follower of clicks-0 in epoch 1: leo 0, hw 0
   4.036867  b2 is leader of clicks-0 in epoch 1: leo 0, hw 0
   6.088117  c1 fences b1
   6.088479  b1 stops
   6.088497  > replace-disk b1 /data/2
   6.088497  b1 truncates orders-0: leo 1 → 0
   6.088497  > start b1
   6.088497  b1 starts
   6.089312  b1 is follower of clicks-0 in epoch 1: leo 0, hw 0
   6.089312  b1 is follower of orders-0 in epoch 1: leo 0, hw 0
   6.089701  b2 hears that b1 is at 0 of clicks-0 (knew -1)
   6.089701  b2 hears that b1 is at 0 of orders-0 (knew -1)
   6.090035  b1 copies 0 of orders-0: leo 1, hw 1, epoch 0
   6.090035  b1 (follower) orders-0: hw 0 → 1
   6.090424  b2 hears that b1 is at 1 of orders-0 (knew 0)
  15.857756  c1 fences b1
  16.093025  c1 registers b1, broker epoch 23
  16.105470  c1 unfences b1
  16.605607  b2 asks for isr 2 → 1,2 of clicks-0
  16.605607  b2 asks for isr 2 → 1,2 of orders-0
  16.606082  c1 clicks-0: isr 2 → 1,2
  16.606937  c1 orders-0: isr 2 → 1,2
  16.607317    -- After a disk replacement and a restart, the replica is back.
