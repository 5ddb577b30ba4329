# A topic is deleted and recreated while a broker is down. The broker returns with the old log and sets it aside.
# Source: ReplicationControlManager.deleteTopic; LogManager.asyncDelete, isStrayReplica; KIP-516.
cluster brokers=3
topic orders assignment=1,2,3
producer shop
produce orders old-{n} count=3 from=shop
settle
begin
say start "All three brokers have the same three records." "Broker 3 is about to be stopped."
run 1s
stop b3
run until b3 state=down
settle
say down "Broker 3 is down, with its replica still on disk." "Next, an operator deletes the topic."
run 1s
delete-topic orders as=deletion
settle
print deletion
say deleted "The topic is deleted, even though broker 3 is down." "The three records are gone, as intended. Deletion doesn't wait for stopped brokers, so any files left on them no longer belong to a topic."
expect b1 renamed-logs=orders-0-delete
expect b2 renamed-logs=orders-0-delete
expect b3 renamed-logs=none
run 1s
topic orders assignment=1,2,3
settle
say again "The topic is recreated with the same name, and it is empty." "Its offsets start from 0 again. Kafka uses topic IDs to distinguish between topics with the same name."
expect orders-0 leader=1 epoch=0 isr=1,2 leo=0
produce orders new-0 from=shop
settle
say returns "The new topic has one record, new-0." "Broker 3 is still down, so it has none of the new topic's data. When it starts, watch whether it brings back the shop's three deleted records."
focus orders-0@0 b3
start b3
run until orders-0 isr=1,2,3
settle
say stray "Broker 3 is back, and it only has new-0." "None of the old records came back. A log with an old topic ID is set aside as a stray directory for an operator to remove."
focus orders-0@0 b3
expect b3 renamed-logs=orders-0-stray
expect b3.orders-0 log=new-0 hw=1
run 1s
---
   0.000000    -- All three brokers have the same three records.
   1.000000  > stop b3
   1.000416  c1 orders-0: isr 1,2,3 → 1,2
   1.000416  c1 fences b3
   1.000749  b3 stops
   1.000796    -- Broker 3 is down, with its replica still on disk.
   2.000796  > delete-topic orders as=deletion
   2.001257  c1 deletes orders
   2.001619  b1 deletes its replica of orders-0
   2.001626  admin has the answer to DeleteTopics
   2.001637  b2 deletes its replica of orders-0
   2.001637  > print deletion
   2.001637    -- The topic is deleted, even though broker 3 is down.
   3.001637  > topic orders assignment=1,2,3
   3.002098  c1 creates orders with 1 partitions
   3.002098  c1 orders-0: isr none → 1,2
   3.002098  c1 orders-0: leader none → b1 in epoch 0, partition epoch 0
   3.002460  b1 is leader of orders-0 in epoch 0: leo 0, hw 0
   3.002467  admin has the answer to CreateTopics
   3.002478  b2 is follower of orders-0 in epoch 0: leo 0, hw 0
   3.002478    -- The topic is recreated with the same name, and it is empty.
   3.002478  > produce orders new-0 from=shop
   3.002896  b1 hears that b2 is at 0 of orders-0 (knew -1)
   3.007478  shop sends 1 record of orders-0 to b1
   3.007852  b1 answers the produce of shop to orders-0: UNKNOWN_TOPIC_ID
   3.117680  shop sends 1 record of orders-0 to b1
   3.118054  b1 appends 0 of orders-0: leo 1, hw 0, epoch 0
   3.118388  b2 copies 0 of orders-0: leo 1, hw 0, epoch 0
   3.118806  b1 hears that b2 is at 1 of orders-0 (knew 0)
   3.118806  b1 (leader) orders-0: hw 0 → 1
   3.118806  b1 answers the produce of shop to orders-0: NONE
   3.119105  shop is told: 1 record acknowledged, from 0 of orders-0
   3.619140  b2 (follower) orders-0: hw 0 → 1
   3.619140    -- The new topic has one record, new-0.
   3.619140  > start b3
   3.619140  b3 starts
   3.619889  b3 sets its log of orders-0 aside as stray
   3.619889  b3 is follower of orders-0 in epoch 0: leo 0, hw 0
   3.620142  b1 hears that b3 is at 0 of orders-0 (knew -1)
   3.620345  b3 copies 0 of orders-0: leo 1, hw 1, epoch 0
   3.620345  b3 (follower) orders-0: hw 0 → 1
   3.620598  b1 hears that b3 is at 1 of orders-0 (knew 0)
  10.631693  c1 fences b3
  11.622552  c1 registers b3, broker epoch 18
  11.634799  c1 unfences b3
  12.128350  b1 asks for isr 1,2 → 1,2,3 of orders-0
  12.128803  c1 orders-0: isr 1,2 → 1,2,3
  12.129183    -- Broker 3 is back, and it only has new-0.
