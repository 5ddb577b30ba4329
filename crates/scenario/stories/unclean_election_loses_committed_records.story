# An unclean election picks a leader that is missing committed records. They are lost for good when the old leader returns.
# Source: PartitionChangeBuilder.electLeader (UNCLEAN); ReplicationControlManager.electLeaders. The numbers of recording an_unclean_election_by_command.
cluster brokers=3
topic orders.placed assignment=1,2,3    # min.insync.replicas=1, Kafka's default
producer order-service
consumer reporting
produce orders.placed a0 from=order-service
settle
consume orders.placed-0 from=0 by=reporting
stop b3
settle
stop b2
settle
run 6s
expect orders.placed-0 leader=1 epoch=0 partition-epoch=2 isr=1 elr= leo=1 hw=1
begin
say start "Brokers 2 and 3 are stopped, leaving only broker 1." "With Kafka's default of min.insync.replicas=1, a single in-sync replica is enough for acks=all."
focus orders.placed-0 order-service
run 20ms
produce orders.placed b1 from=order-service
produce orders.placed b2 from=order-service
run until order-service acknowledged=3
run until reporting.orders.placed-0 position=3
say committed "Records b1 and b2 are committed, acknowledged and read." "Every in-sync replica has them, but the only in-sync replica is broker 1."
focus orders.placed-0@1 orders.placed-0@2
expect orders.placed-0 leo=3 hw=3
run 6s
crash b1
run until orders.placed-0 leader=none max=20s
expect orders.placed-0 epoch=1 partition-epoch=3 isr= elr=1 last-known-elr=1
start b2
run until b2 state=running max=20s
run 1s
say waits "Broker 2 is up, but the partition stays offline." "Broker 1 has crashed, and it has the only copies of records b1 and b2. Broker 2 isn't in sync, so by default Kafka waits for broker 1."
focus orders.placed-0@1 orders.placed-0@2
expect orders.placed-0 leader=none partition-epoch=3
expect b2.orders.placed-0 leo=1
describe orders.placed
elect unclean orders.placed-0
run until orders.placed-0 leader=2
say unclean "Broker 2 becomes leader despite missing two committed records." "An operator who can't wait can force an unclean election with kafka-leader-election. Broker 2's log, without b1 and b2, is now the source of truth."
focus orders.placed-0@1 orders.placed-0@2 b2
show for 10ms
expect orders.placed-0 epoch=2 partition-epoch=4 isr=2 elr= last-known-elr=
run until b2.orders.placed-0 role=leader
expect b2.orders.placed-0 leo=1 hw=1 epochs=0@0,2@1
run 1s
produce orders.placed c1 from=order-service
run until order-service producer-epoch=1
say hint "The producer has to send c1 again." "Broker 2 is missing records b1 and b2, so it sees a gap in the sequence numbers and rejects c1. The producer resets its sequence without telling the application."
focus orders.placed-0 order-service
run until order-service acknowledged=4
run until reporting.orders.placed-0 position=2
say reused "Record c1 is at offset 1, where b1 used to be." "The consumer has read b1 and b2, and now c1 as well. After a loss like this, a consumer rewinds to the offset where the logs diverged."
focus orders.placed-0@1 b2
expect orders.placed-0@1 key=c1 epoch=2
expect orders.placed-0 leo=2 hw=2
run 1s
start b1
run until b1.orders.placed-0 leo=1 max=20s
say lost "Broker 1 comes back and truncates records b1 and b2." "Both were committed with acks=all, and broker 1 had the last copies. In effect, they were lost as soon as the unclean election was triggered."
run until orders.placed-0 isr=1,2
run 1s
expect orders.placed-0 leader=2 epoch=2 partition-epoch=5 leo=2 hw=2
expect b1.orders.placed-0 leo=2 hw=2 epochs=0@0,2@1
expect b1.orders.placed-0@1 key=c1 epoch=2
expect order-service sent=4 acknowledged=4 failed=0
say end "Four records were acknowledged, but only two are left." "With min.insync.replicas=2, broker 1 would have rejected records b1 and b2 while it was the only in-sync replica."
run 20ms
---
   0.000000    -- Brokers 2 and 3 are stopped, leaving only broker 1.
   0.020000  > produce orders.placed b1 from=order-service
   0.020000  > produce orders.placed b2 from=order-service
   0.025000  order-service sends 2 records of orders.placed-0 to b1
   0.025374  b1 appends 1..2 of orders.placed-0: leo 3, hw 3, epoch 0
   0.025374  b1 (leader) orders.placed-0: hw 1 → 3
   0.025374  b1 answers the produce of order-service to orders.placed-0: NONE
   0.025648  reporting reads orders.placed-0 from 1, position 3
   0.025673  order-service is told: 2 records acknowledged, from 1 of orders.placed-0
   0.025673    -- Records b1 and b2 are committed, acknowledged and read.
   3.505042  c1 fences b2
   3.515042  c1 fences b3
   6.025673  > crash b1
   6.025673  b1 crashes
  14.775042  c1 orders.placed-0: isr 1 → none
  14.775042  c1 orders.placed-0: elr none → 1
  14.775042  c1 orders.placed-0: leader b1 → none in epoch 1, partition epoch 3
  14.775042  c1 fences b1
  14.775042  > start b2
  14.775042  b2 starts
  14.775517  c1 registers b2, broker epoch 20
  14.775897  b2 is offline of orders.placed-0 in epoch 1: leo 1, hw 1
  14.775897  b2 (follower) orders.placed-0: hw 0 → 1
  14.788082  c1 unfences b2
  15.788082    -- Broker 2 is up, but the partition stays offline.
  15.788082  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 1	ReplicationFactor: 3	Configs: min.insync.replicas=1
	Topic: orders.placed	Partition: 0	Leader: none	Replicas: 1,2,3	Isr: 	Elr: 1	LastKnownElr: 1
  15.788082  > elect unclean orders.placed-0
  15.788543  c1 orders.placed-0: isr none → 2
  15.788543  c1 orders.placed-0: elr 1 → none
  15.788543  c1 orders.placed-0: leader none → b2 in epoch 2, partition epoch 4, unclean
  15.788543    -- Broker 2 becomes leader despite missing two committed records.
  15.788912  admin has the answer to ElectLeaders
  15.788923  b2 is leader of orders.placed-0 in epoch 2: leo 1, hw 1
  15.863408  reporting finds orders.placed-0 truncated: position 3 → 1
  16.788923  > produce orders.placed c1 from=order-service
  16.993904  order-service sends 1 record of orders.placed-0 to b2
  16.994175  b2 answers the produce of order-service to orders.placed-0: OUT_OF_ORDER_SEQUENCE_NUMBER
  16.994392  order-service begins epoch 1 of producer 0
  16.994392    -- The producer has to send c1 again.
  17.079116  order-service sends 1 record of orders.placed-0 to b2
  17.079387  b2 appends 1 of orders.placed-0: leo 2, hw 2, epoch 2
  17.079387  b2 (leader) orders.placed-0: hw 1 → 2
  17.079387  b2 answers the produce of order-service to orders.placed-0: NONE
  17.079604  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
  17.079667  reporting reads orders.placed-0 from 1, position 2
  17.079667    -- Record c1 is at offset 1, where b1 used to be.
  18.079667  > start b1
  18.079667  b1 starts
  18.080120  c1 registers b1, broker epoch 23
  18.080482  b1 is follower of orders.placed-0 in epoch 2: leo 3, hw 3
  18.080482  b1 (follower) orders.placed-0: hw 0 → 3
  18.081205  b1 truncates orders.placed-0: leo 3 → 1
  18.081205  b1 (follower) orders.placed-0: hw 3 → 1
  18.081205    -- Broker 1 comes back and truncates records b1 and b2.
  18.081594  b2 hears that b1 is at 1 of orders.placed-0 (knew -1)
  18.081928  b1 copies 1 of orders.placed-0: leo 2, hw 2, epoch 2
  18.081928  b1 (follower) orders.placed-0: hw 1 → 2
  18.082317  b2 hears that b1 is at 2 of orders.placed-0 (knew 1)
  18.092565  c1 unfences b1
  18.583040  b2 asks for isr 2 → 1,2 of orders.placed-0
  18.583515  c1 orders.placed-0: isr 2 → 1,2
  19.583515    -- Four records were acknowledged, but only two are left.
