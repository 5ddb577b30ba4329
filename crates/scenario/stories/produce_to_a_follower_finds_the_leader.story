# Only the leader accepts writes. A follower rejects them and says which broker is the leader, and the Java producer retries there.
# Source: Partition.appendRecordsToLeader; KafkaApis.handleProduceRequest; Metadata.updatePartitionLeadership; KIP-951.
cluster brokers=3
# Broker 1 is away while the topic is created, so broker 2 leads what broker 1 is the preferred leader of.
crash b1
settle
topic orders.placed assignment=1,2,3
start b1
settle
producer order-service acks=1
produce orders.placed warm-up from=order-service
settle
expect orders.placed-0 leader=2 epoch=0 isr=1,2,3 leo=1 hw=1
run 700ms
begin
say start "Broker 2 is the leader, and brokers 1 and 3 follow it." "A producer looks up the leader and sends its records there. Broker 1 is marked as the preferred leader, but for now it is a follower."
focus orders.placed-0 order-service
request produce b3 orders.placed-0 value=wrong-door acks=1
run until answer error=NOT_LEADER_OR_FOLLOWER
say refused "Record A is rejected and isn't written anywhere." "The admin client sent it to broker 3, a follower, and got NOT_LEADER_OR_FOLLOWER. Only the leader, broker 2, accepts writes."
focus orders.placed-0 b3
expect answer base-offset=-1 leader=2
expect orders.placed-0 leo=1
expect b3.orders.placed-0 leo=1
run 20ms
elect preferred orders.placed-0
run until b1.orders.placed-0 role=leader
say moved "Broker 1 is now the leader, in epoch 1." "After a preferred election, both followers fetch from broker 1. Producers aren't notified, and only find out when they refresh metadata or a write is rejected."
focus orders.placed-0
show until b2.orders.placed-0 role=follower
expect orders.placed-0 leader=1 epoch=1
run until b2.orders.placed-0 role=follower
label sent
produce orders.placed k1 from=order-service
run until order-service acknowledged=2
say found "Record k1 reaches broker 1 on the second attempt." "Only the leader accepts writes. When a former leader rejects a write, the response identifies the new leader, so the producer can retry immediately."
focus orders.placed-0@1 order-service
show for 10ms
# linger 5 ms; to broker 2 and back 0.45 to 0.9 ms, to broker 1 and back 0.45 to 0.9 ms: no back-off of 100 ms.
expect time since=sent at=5.9ms..6.8ms
expect b1.orders.placed-0 leo=2
expect orders.placed-0@1 key=k1 epoch=1
settle
expect b2.orders.placed-0 leo=2 hw=2 epochs=0@0,1@1
run 20ms
---
   0.000000    -- Broker 2 is the leader, and brokers 1 and 3 follow it.
   0.000000  > request produce b3 orders.placed-0 value=wrong-door acks=1
   0.000000  admin sends 1 record of orders.placed-0 to b3
   0.000443  b3 answers the produce of admin to orders.placed-0: NOT_LEADER_OR_FOLLOWER
   0.000797  admin has the answer to Produce
   0.000797    -- Record A is rejected and isn't written anywhere.
   0.020797  > elect preferred orders.placed-0
   0.021258  c1 orders.placed-0: leader b2 → b1 in epoch 1, partition epoch 2
   0.021591  b3 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   0.021620  b1 is leader of orders.placed-0 in epoch 1: leo 1, hw 1
   0.021620    -- Broker 1 is now the leader, in epoch 1.
   0.021627  admin has the answer to ElectLeaders
   0.021638  b2 is follower of orders.placed-0 in epoch 1: leo 1, hw 1
   0.021638  > produce orders.placed k1 from=order-service
   0.021844  b1 hears that b3 is at 1 of orders.placed-0 (knew -1)
   0.022056  b1 hears that b2 is at 1 of orders.placed-0 (knew -1)
   0.026638  order-service sends 1 record of orders.placed-0 to b2
   0.026909  b2 answers the produce of order-service to orders.placed-0: NOT_LEADER_OR_FOLLOWER
   0.027126  order-service sends 1 record of orders.placed-0 to b1
   0.027500  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 1
   0.027500  b1 answers the produce of order-service to orders.placed-0: NONE
   0.027703  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 1
   0.027799  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
   0.027799    -- Record k1 reaches broker 1 on the second attempt.
   0.027834  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 1
   0.027956  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   0.028252  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   0.028252  b1 (leader) orders.placed-0: hw 1 → 2
   0.528159  b3 (follower) orders.placed-0: hw 1 → 2
   0.528586  b2 (follower) orders.placed-0: hw 1 → 2
