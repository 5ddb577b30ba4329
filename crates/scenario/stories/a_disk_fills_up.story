# A broker whose disk is full halts with its records intact. The other replicas hold the same data, so their disks fill up next.
# Source: LogDirFailureChannel; LogManager.handleLogDirFailure; UnifiedLog.deleteRetentionSizeBreachedSegments.
cluster brokers=3 log.retention.check.interval.ms=10000 log.segment.delete.delay.ms=5000
topic orders assignment=1,2,3 segment.bytes=1048576
producer shop linger.ms=0
capacity b1 b2 b3 5.5MB
produce orders o{n} count=5 size=1MB from=shop
settle
run 6s
begin
say start "Each disk holds 5.5 MB, of which 5 MB is used." "Each record is 1 MB. By default, Kafka keeps records for a week, no matter how full the disk is."
focus orders-0
expect b1 disk-used=5MB..5.001MB
run 20ms
produce orders o5 size=1MB from=shop
run until b1 disk=full
say halted "Record o5 doesn't fit, so broker 1 halts." "A broker halts when a write to its only disk fails. The five records are intact, and broker 1 stays listed as the leader until its session expires."
focus orders-0 b1 shop
show for 10ms
expect b1 state=down
expect b1.orders-0 leo=5
run until b2.orders-0 role=leader
say elected "Broker 2 takes over, as it would after any crash." "The producer is still retrying o5. But broker 2 holds the same records, on a disk of the same size."
focus orders-0 b2 shop
expect shop acknowledged=5 failed=0
run until b2 disk=full
say second "Broker 2 halts on the same record." "Replication doesn't help here, because all the replicas fill their disks at the same rate."
focus orders-0 b2
show for 10ms
run until b3 disk=full
run until orders-0 leader=none
say offline "Broker 3 has halted too, and the partition is offline." "Restarting the brokers wouldn't help, because a broker can't start with a full disk. They need larger disks first."
focus orders-0 b3
expect b3.orders-0 leo=5
run 1s
capacity b1 b2 b3 8MB
start b1 b2 b3
run until shop acknowledged=6
settle
say back "The brokers restart with larger disks, and o5 is written." "No records were lost. But the log keeps growing, so these disks will eventually fill up too."
focus orders-0@5 shop
expect orders-0 isr=1,2,3 log=o0,o1,o2,o3,o4,o5
expect shop lost=0 failed=0
run 20ms
config topic orders retention.bytes=3000000
run until b1.orders-0 log-start=3
run until b2.orders-0 log-start=3
run until b3.orders-0 log-start=3
run until b1 disk-used=0..3.001MB
run until b2 disk-used=0..3.001MB
run until b3 disk-used=0..3.001MB
say retention "The oldest records are deleted, leaving only 3 MB in use." "Setting retention.bytes limits the size of a log. Kafka deletes whole files and by default checks every five minutes, so leave room for what arrives in between."
focus orders-0
expect orders-0 log=o3,o4,o5
run 20ms
---
   0.000000    -- Each disk holds 5.5 MB, of which 5 MB is used.
   0.020000  > produce orders o5 size=1MB from=shop
   0.020000  shop sends 1 record of orders-0 to b1
   0.020374  b1 cannot append to orders-0: disk full, 5.00042MB of 5.5MB used
   0.020374  b1 answers the produce of shop to orders-0: KAFKA_STORAGE_ERROR
   0.020374  b1 halts
   0.020374    -- Record o5 doesn't fit, so broker 1 halts.
   9.128385  c1 orders-0: isr 1,2,3 → 2,3
   9.128385  c1 orders-0: leader b1 → b2 in epoch 1, partition epoch 1
   9.128385  c1 fences b1
   9.128718  b3 is follower of orders-0 in epoch 1: leo 5, hw 5
   9.128765  b2 is leader of orders-0 in epoch 1: leo 5, hw 5
   9.128765    -- Broker 2 takes over, as it would after any crash.
   9.129079  b2 hears that b3 is at 5 of orders-0 (knew -1)
   9.684447  shop sends 1 record of orders-0 to b2
   9.684718  b2 cannot append to orders-0: disk full, 5.00042MB of 5.5MB used
   9.684718  b2 answers the produce of shop to orders-0: KAFKA_STORAGE_ERROR
   9.684718  b2 halts
   9.684718    -- Broker 2 halts on the same record.
  19.263385  c1 orders-0: isr 2,3 → 3
  19.263385  c1 orders-0: leader b2 → b3 in epoch 2, partition epoch 2
  19.263385  c1 fences b2
  19.263718  b3 is leader of orders-0 in epoch 2: leo 5, hw 5
  19.487808  shop sends 1 record of orders-0 to b3
  19.488287  b3 cannot append to orders-0: disk full, 5.00042MB of 5.5MB used
  19.488287  b3 answers the produce of shop to orders-0: KAFKA_STORAGE_ERROR
  19.488287  b3 halts
  29.398385  c1 orders-0: isr 3 → none
  29.398385  c1 orders-0: elr none → 3
  29.398385  c1 orders-0: leader b3 → none in epoch 3, partition epoch 3
  29.398385  c1 fences b3
  29.398385    -- Broker 3 has halted too, and the partition is offline.
  30.398385  > capacity b1 b2 b3 8MB
  30.398385  b1: disk space 8MB
  30.398385  b2: disk space 8MB
  30.398385  b3: disk space 8MB
  30.398385  > start b1 b2 b3
  30.398385  b1 starts
  30.398385  b2 starts
  30.398385  b3 starts
  30.398801  c1 orders-0: elr 3 → none
  30.398801  c1 registers b3, broker epoch 19
  30.398838  c1 registers b1, broker epoch 21
  30.398860  c1 registers b2, broker epoch 22
  30.399134  b3 is offline of orders-0 in epoch 3: leo 5, hw 5
  30.399134  b3 (follower) orders-0: hw 0 → 5
  30.399200  b1 is offline of orders-0 in epoch 3: leo 5, hw 5
  30.399200  b1 (follower) orders-0: hw 0 → 5
  30.399240  b2 is offline of orders-0 in epoch 3: leo 5, hw 5
  30.399240  b2 (follower) orders-0: hw 0 → 5
  30.411048  c1 unfences b3
  30.411048  c1 orders-0: isr none → 3
  30.411048  c1 orders-0: leader none → b3 in epoch 4, partition epoch 5, unclean
  30.411283  c1 unfences b1
  30.411381  b3 is leader of orders-0 in epoch 4: leo 5, hw 5
  30.411410  b1 is follower of orders-0 in epoch 4: leo 5, hw 5
  30.411425  c1 unfences b2
  30.411428  b2 is follower of orders-0 in epoch 4: leo 5, hw 5
  30.411711  b3 hears that b1 is at 5 of orders-0 (knew -1)
  30.411812  b3 hears that b2 is at 5 of orders-0 (knew -1)
  30.912215  b3 asks for isr 3 → 1,3 of orders-0
  30.912631  c1 orders-0: isr 3 → 1,3
  30.976354  shop sends 1 record of orders-0 to b3
  30.976833  b3 appends 5 of orders-0: leo 6, hw 5, epoch 4
  30.977036  b1 copies 5 of orders-0: leo 6, hw 5, epoch 4
  30.977122  b2 copies 5 of orders-0: leo 6, hw 5, epoch 4
  30.977337  b3 hears that b1 is at 6 of orders-0 (knew 5)
  30.977506  b3 hears that b2 is at 6 of orders-0 (knew 5)
  30.977506  b3 asks for isr 1,3 → 1,2,3 of orders-0
  30.977506  b3 (leader) orders-0: hw 5 → 6
  30.977506  b3 answers the produce of shop to orders-0: NONE
  30.977889  shop is told: 1 record acknowledged, from 5 of orders-0
  30.977922  c1 orders-0: isr 1,3 → 1,2,3
  31.477540  b1 (follower) orders-0: hw 5 → 6
  31.477795  b2 (follower) orders-0: hw 5 → 6
  31.477795    -- The brokers restart with larger disks, and o5 is written.
  31.497795  > config topic orders retention.bytes=3000000
  31.498256  c1 sets retention.bytes=3000000
  31.498625  admin has the answer to IncrementalAlterConfigs
  60.399134  b3 deletes of orders-0: log start 0 → 3
  60.399134  b3 deletes segments of orders-0 by size: 3 with 3.000252MB
  60.399200  b1 deletes of orders-0: log start 0 → 3
  60.399200  b1 deletes segments of orders-0 by size: 3 with 3.000252MB
  60.399240  b2 deletes of orders-0: log start 0 → 3
  60.399240  b2 deletes segments of orders-0 by size: 3 with 3.000252MB
  65.399240    -- The oldest records are deleted, leaving only 3 MB in use.
