# A topic that a client creates automatically gets default.replication.factor, which is 1.
# Source: KafkaApis.getTopicMetadata; DefaultAutoTopicCreationManager.creatableTopic.
cluster brokers=3 auto.create.topics.enable=true
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders o0 from=shop
settle
begin
say start "The orders topic was created explicitly, with three replicas." "The producer is about to write to refunds, a topic that doesn't exist yet."
focus orders-0 shop
run 20ms
produce refunds r0 from=shop
run until shop acknowledged=2
settle
say created "Asking for the refunds topic has created it, with one replica." "By default, auto.create.topics.enable is true and default.replication.factor is 1. The producer uses acks=all, but here that means just one replica."
focus refunds-0 shop
expect refunds-0 log=r0
run 20ms
reassign refunds-0 replicas=1,2,3
settle
config topic refunds min.insync.replicas=2
settle
say repaired "A reassignment gives the topic three replicas." "Raising default.replication.factor doesn't affect existing topics. To protect future topics, raise that setting or turn off automatic topic creation."
focus refunds-0
expect refunds-0 isr=1,2,3
run 20ms
---
   0.000000    -- The orders topic was created explicitly, with three replicas.
   0.020000  > produce refunds r0 from=shop
   0.020827  c1 creates refunds with 1 partitions
   0.020827  c1 refunds-0: isr none → 2
   0.020827  c1 refunds-0: leader none → b2 in epoch 0, partition epoch 0
   0.021189  b1 has had topic refunds created, because shop asked for it
   0.021207  b2 is leader of refunds-0 in epoch 0: leo 0, hw 0
   0.111895  shop sends 1 record of refunds-0 to b2
   0.112166  b2 appends 0 of refunds-0: leo 1, hw 1, epoch 0
   0.112166  b2 (leader) refunds-0: hw 0 → 1
   0.112166  b2 answers the produce of shop to refunds-0: NONE
   0.112383  shop is told: 1 record acknowledged, from 0 of refunds-0
   0.112383    -- Asking for the refunds topic has created it, with one replica.
   0.132383  > reassign refunds-0 replicas=1,2,3
   0.132844  c1 refunds-0: replicas 2 → 1,2,3
   0.133177  b3 is follower of refunds-0 in epoch 0: leo 0, hw 0
   0.133206  b1 is follower of refunds-0 in epoch 0: leo 0, hw 0
   0.133213  admin has the answer to AlterPartitionReassignments
   0.133538  b2 hears that b3 is at 0 of refunds-0 (knew -1)
   0.133595  b2 hears that b1 is at 0 of refunds-0 (knew -1)
   0.133827  b3 copies 0 of refunds-0: leo 1, hw 1, epoch 0
   0.133827  b3 (follower) refunds-0: hw 0 → 1
   0.133929  b1 copies 0 of refunds-0: leo 1, hw 1, epoch 0
   0.133929  b1 (follower) refunds-0: hw 0 → 1
   0.134188  b2 hears that b3 is at 1 of refunds-0 (knew 0)
   0.134188  b2 asks for isr 2 → 2,3 of refunds-0
   0.134318  b2 hears that b1 is at 1 of refunds-0 (knew 0)
   0.134663  c1 refunds-0: isr 2 → 2,3
   0.635041  b2 asks for isr 2,3 → 1,2,3 of refunds-0
   0.635516  c1 refunds-0: isr 2,3 → 1,2,3
   0.636655  > config topic refunds min.insync.replicas=2
   0.637116  c1 sets min.insync.replicas=2
   0.637485  admin has the answer to IncrementalAlterConfigs
   0.637496    -- A reassignment gives the topic three replicas.
