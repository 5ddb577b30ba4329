# A batch of three records is appended, fetched by two followers, committed, acknowledged and read.
# Source: Partition.appendRecordsToLeader, maybeIncrementLeaderHW; DelayedProduce.tryComplete; DelayedFetch.tryComplete; KIP-951.
# The order service chooses partition 0 itself: the keys alone would spread them.
cluster brokers=3 racks=a,b,c seed=10      # a seed in which broker 2 is nearer to broker 1 than broker 3 is
topic orders.placed assignment=1,2,3/2,3,1
producer order-service
consumer reporting
produce orders.placed key=ord-{n} value="OrderPlaced evt-{n}" first=1000 count=42 partition=0 from=order-service
settle
consume orders.placed-0 from=42 by=reporting
commit orders.placed-0 offset=30 by=reporting
run 900ms
expect orders.placed-0 leader=1 epoch=0 isr=1,2,3 leo=42 hw=42
expect orders.placed-1 leader=2 epoch=0 isr=1,2,3 leo=0 hw=0
begin
say start "Three replicas, one leader." "Broker 1 leads partition 0 of orders.placed. Its followers, brokers 2 and 3, copy its log in the same order, at the same offsets. Broker 2 leads partition 1."
focus orders.placed-0
run 20ms
say waiting "Two fetches are already waiting." "Followers fetch even when there is no new data. Each leader parks two requests for up to half a second. The two on broker 1 ask for offset 42."
expect b2.orders.placed-0 role=follower leo=42 hw=42 leader-knows=42
expect b3.orders.placed-0 role=follower leo=42 hw=42 leader-knows=42
run 20ms
say sending "The order service sends three records in one batch." "It chose partition 0 for ord-1042 to ord-1044. With acks=all, it will get an acknowledgement once every in-sync replica has them."
focus orders.placed-0 order-service
show for 5250us
label sent
produce orders.placed key=ord-1042 value="OrderPlaced evt-7001" headers=source:order-service partition=0 from=order-service
produce orders.placed key=ord-1043 value="OrderPlaced evt-7002" headers=source:order-service partition=0 from=order-service
produce orders.placed key=ord-1044 value="OrderPlaced evt-7003" headers=source:order-service partition=0 from=order-service
run until b1.orders.placed-0 leo=45
# linger.ms 5, one way 0.2 to 0.4 ms, service 0.05 to 0.1 ms
expect time since=sent at=5.25ms..5.5ms
say appended "The leader has the records, but they can't be read yet." "Broker 1 appended them at offsets 42 to 44, and they are on their way to both followers. Consumers stop at the high watermark, which is still 42."
focus orders.placed-0@42 orders.placed-0@43 orders.placed-0@44
show for 120us
expect b1.orders.placed-0 leo=45 hw=42 epochs=0@0
expect orders.placed-0@42 key=ord-1042 value="OrderPlaced evt-7001" producer=order-service epoch=0 batch=42
expect orders.placed-0@44 key=ord-1044 batch=42
expect order-service sent=45 acknowledged=42
expect reporting.orders.placed-0 position=42 saved=30
run until b2.orders.placed-0 leo=45
say pulled "Broker 2 has the batch, but broker 1 doesn't know yet." "A follower reports its progress only through its next fetch request. Broker 1 will find out when broker 2 fetches from offset 45."
expect b2.orders.placed-0 leo=45 hw=42 leader-knows=42
run until b2.orders.placed-0 leader-knows=45
say one-of-two "One follower is not enough." "With acks=all, the leader waits for every replica in the ISR. That includes broker 3, which is still at offset 42 as far as the leader knows."
focus orders.placed-0 b3
expect b3.orders.placed-0 leader-knows=42
expect orders.placed-0 hw=42 isr=1,2,3
run until orders.placed-0 hw=45
say committed "All three records are now committed." "Broker 3 fetched from offset 45. That is now the lowest position in the ISR, so the high watermark moves to 45 and consumers can read up to offset 44."
focus orders.placed-0@44 orders.placed-0@43 orders.placed-0@42
show for 120us
expect b3.orders.placed-0 leader-knows=45
expect order-service acknowledged=42
run until order-service acknowledged=45
say acknowledged "The producer gets its acknowledgement." "This means that every in-sync replica has the records. It doesn't mean that they have been written to disk, or that anyone has read them."
expect b1.orders.placed-0 flushed=0
expect b2.orders.placed-0 flushed=0 hw=42
run until reporting.orders.placed-0 position=45
say read "The reporting consumer reads up to the high watermark." "Its position is now 45, but its saved (committed) offset is still 30. That is where it would resume after a restart."
expect reporting.orders.placed-0 position=45 saved=30 lag=0
focus orders.placed-0 reporting
expect b2.orders.placed-0 hw=42
expect b3.orders.placed-0 hw=42
run 10ms
say late "The followers are the last to find out." "They get the new high watermark in their next fetch response. Until then, broker 2's high watermark stays at 42."
focus orders.placed-0 followers high-watermark
run until b2.orders.placed-0 hw=45 max=1s
run until b3.orders.placed-0 hw=45 max=1s
# Both parked for replica.fetch.wait.max.ms = 500 ms: nothing woke them.
expect time since=sent at=505ms..510ms
say one-history "All three logs are now identical." "They have the same records, offsets and high watermark. Partition 1 is unaffected, because each partition has its own offsets."
expect b1.orders.placed-0 leo=45 hw=45
expect b2.orders.placed-0 leo=45 hw=45
expect b3.orders.placed-0 leo=45 hw=45
expect orders.placed-1 leo=0 hw=0
run 100ms
label crashed
crash b1
say crash "Broker 1 has crashed, but the cluster hasn't noticed yet." "The bar shows the time left in broker 1's session. The controller waits for 9 seconds after the last heartbeat before it treats a broker as down."
focus b1 orders.placed-0
run 1s
produce orders.placed key=ord-1045 value="OrderPlaced evt-7004" headers=source:order-service partition=0 from=order-service
run 1s
say waits "A new order arrives and has to wait." "Broker 1 is down but still listed as the leader, so ord-1045 can't be written yet. The order service buffers it until a leader responds."
focus orders.placed-0 order-service
expect order-service sent=46 acknowledged=45 failed=0
expect orders.placed-0 leader=1 epoch=0 isr=1,2,3
run until orders.placed-0 leader=2 max=20s
# 9 s after the last heartbeat; heartbeats come every 2 s, the check every 1.125 s
expect time since=crashed at=7s..10.2s
say elected "Broker 2 is the new leader, in epoch 1." "Every election starts a new epoch. Kafka picks the first live, in-sync broker in the partition's replica list. Broker 2 has every committed record."
show for 5ms
focus orders.placed-0
expect orders.placed-0 leader=2 epoch=1 partition-epoch=1 isr=2,3 elr=
expect orders.placed-1 leader=2 epoch=0 partition-epoch=1 isr=2,3
run until b2.orders.placed-0 role=leader
expect b2.orders.placed-0 leo=45 hw=45 epochs=0@0,1@45
run until order-service acknowledged=46 max=5s
say goes-on "Writes resume at offset 45." "The order service found broker 2 and sent ord-1045 there. The offsets continue where they left off, and the band below them shows the new epoch."
focus orders.placed-0@45 order-service
expect orders.placed-0@45 key=ord-1045 epoch=1 batch=45
expect orders.placed-0 leo=46 hw=46
expect b3.orders.placed-0 leo=46 epochs=0@0,1@45
expect order-service sent=46 acknowledged=46 failed=0
run until reporting.orders.placed-0 position=46 max=5s
say read-on "The consumer continues reading from broker 2." "It resumed at offset 45 and received ord-1045. No record was skipped or read twice."
focus reporting orders.placed-0
expect reporting.orders.placed-0 saved=30
run 1s
start b1
run until b1.orders.placed-0 role=follower
say return "The old leader comes back as a follower." "It learns about epoch 1 and fetches from offset 45, the end of its log. That is also where epoch 0 ends in the new leader's log."
focus orders.placed-0 b1
expect b1.orders.placed-0 epoch=1 leo=45 epochs=0@0
run until b1.orders.placed-0 leo=46
say caught-up "Broker 1 has ord-1045, the record it missed." "It keeps all of its earlier records, because they were committed before it crashed."
focus orders.placed-0@45
expect b1.orders.placed-0 leo=46 epochs=0@0,1@45
run until orders.placed-0 isr=1,2,3 max=5s
run until orders.placed-1 isr=1,2,3 max=5s
settle
say rejoined "All three replicas are in sync, and broker 2 remains leader." "Broker 1 is the preferred leader, because it is first in the replica list. However, it doesn't regain leadership just by coming back."
focus orders.placed-0 b1 isr preferred
expect orders.placed-0 leader=2 epoch=1 partition-epoch=2 leo=46 hw=46
describe orders.placed
run 20ms
elect preferred orders.placed-0
run until b1.orders.placed-0 role=leader
say preferred "A preferred election makes broker 1 the leader in epoch 2." "Broker 2 still thinks it is the leader, and broker 3 still follows it. Operators can trigger this election, and the controller checks every five minutes."
focus orders.placed-0
expect orders.placed-0 leader=1 epoch=2 partition-epoch=3 isr=1,2,3
expect orders.placed-1 leader=2 epoch=0 isr=1,2,3
run until b2.orders.placed-0 role=follower
run until b3.orders.placed-0 epoch=2
settle
say fenced "In epoch 2, the old leader rejects its pending requests." "The crosses are broker 2's FENCED_LEADER_EPOCH responses to brokers 1 and 3 and the consumer. New fetches for partition 0 go to broker 1."
focus orders.placed-0
show for 220us
expect b1.orders.placed-0 leo=46 hw=46
expect b2.orders.placed-0 leo=46 hw=46
expect b3.orders.placed-0 leo=46 hw=46
expect order-service acknowledged=46 failed=0
describe orders.placed
run 100ms
say end "All three replicas have the 46 records that were sent." "After one crash and two elections, all three logs end with ord-1045. No record was lost, and the consumer didn't read any twice."
---
   0.000000    -- Three replicas, one leader.
   0.020000    -- Two fetches are already waiting.
   0.040000    -- The order service sends three records in one batch.
   0.040000  > produce orders.placed key=ord-1042 value="OrderPlaced evt-7001" headers=source:order-service partition=0 from=order-service
   0.040000  > produce orders.placed key=ord-1043 value="OrderPlaced evt-7002" headers=source:order-service partition=0 from=order-service
   0.040000  > produce orders.placed key=ord-1044 value="OrderPlaced evt-7003" headers=source:order-service partition=0 from=order-service
   0.045000  order-service sends 3 records of orders.placed-0 to b1
   0.045441  b1 appends 42..44 of orders.placed-0: leo 45, hw 42, epoch 0
   0.045441    -- The leader has the records, but they can't be read yet.
   0.045662  b2 copies 42..44 of orders.placed-0: leo 45, hw 42, epoch 0
   0.045662    -- Broker 2 has the batch, but broker 1 doesn't know yet.
   0.045825  b3 copies 42..44 of orders.placed-0: leo 45, hw 42, epoch 0
   0.045938  b1 hears that b2 is at 45 of orders.placed-0 (knew 42)
   0.045938    -- One follower is not enough.
   0.046305  b1 hears that b3 is at 45 of orders.placed-0 (knew 42)
   0.046305  b1 (leader) orders.placed-0: hw 42 → 45
   0.046305  b1 answers the produce of order-service to orders.placed-0: NONE
   0.046305    -- All three records are now committed.
   0.046658  order-service is told: 3 records acknowledged, from 42 of orders.placed-0
   0.046658    -- The producer gets its acknowledgement.
   0.046701  reporting reads orders.placed-0 from 42, position 45
   0.046701    -- The reporting consumer reads up to the high watermark.
   0.056701    -- The followers are the last to find out.
   0.546159  b2 (follower) orders.placed-0: hw 42 → 45
   0.546689  b3 (follower) orders.placed-0: hw 42 → 45
   0.546689    -- All three logs are now identical.
   0.646689  > crash b1
   0.646689  b1 crashes
   0.646689    -- Broker 1 has crashed, but the cluster hasn't noticed yet.
   1.646689  > produce orders.placed key=ord-1045 value="OrderPlaced evt-7004" headers=source:order-service partition=0 from=order-service
   2.646689    -- A new order arrives and has to wait.
   9.732362  c1 orders.placed-0: isr 1,2,3 → 2,3
   9.732362  c1 orders.placed-0: leader b1 → b2 in epoch 1, partition epoch 1
   9.732362  c1 orders.placed-1: isr 2,3,1 → 2,3
   9.732362  c1 fences b1
   9.732362    -- Broker 2 is the new leader, in epoch 1.
   9.732625  b3 is follower of orders.placed-0 in epoch 1: leo 45, hw 45
   9.732629  b2 is leader of orders.placed-0 in epoch 1: leo 45, hw 45
  10.009176  b2 hears that b3 is at 45 of orders.placed-0 (knew -1)
  10.028629  order-service sends 1 record of orders.placed-0 to b2
  10.028963  b2 appends 45 of orders.placed-0: leo 46, hw 45, epoch 1
  10.029217  b3 copies 45 of orders.placed-0: leo 46, hw 45, epoch 1
  10.029534  b2 hears that b3 is at 46 of orders.placed-0 (knew 45)
  10.029534  b2 (leader) orders.placed-0: hw 45 → 46
  10.029534  b2 answers the produce of order-service to orders.placed-0: NONE
  10.029801  order-service is told: 1 record acknowledged, from 45 of orders.placed-0
  10.029801    -- Writes resume at offset 45.
  10.359832  reporting reads orders.placed-0 from 45, position 46
  10.359832    -- The consumer continues reading from broker 2.
  10.529788  b3 (follower) orders.placed-0: hw 45 → 46
  11.359832  > start b1
  11.359832  b1 starts
  11.360107  c1 registers b1, broker epoch 16
  11.360327  b1 is follower of orders.placed-0 in epoch 1: leo 45, hw 0
  11.360327  b1 is follower of orders.placed-1 in epoch 0: leo 0, hw 0
  11.360327    -- The old leader comes back as a follower.
  11.360621  b2 hears that b1 is at 45 of orders.placed-0 (knew -1)
  11.360842  b1 copies 45 of orders.placed-0: leo 46, hw 46, epoch 1
  11.360842  b1 (follower) orders.placed-0: hw 0 → 46
  11.360842    -- Broker 1 has ord-1045, the record it missed.
  11.361136  b2 hears that b1 is at 46 of orders.placed-0 (knew 45)
  11.371592  c1 unfences b1
  11.861651  b2 asks for isr 2,3 → 1,2,3 of orders.placed-0
  11.861651  b2 asks for isr 2,3 → 1,2,3 of orders.placed-1
  11.861985  c1 orders.placed-0: isr 2,3 → 1,2,3
  11.862586  c1 orders.placed-1: isr 2,3 → 1,2,3
  11.862853    -- All three replicas are in sync, and broker 2 remains leader.
  11.862853  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 2	ReplicationFactor: 3	Configs: min.insync.replicas=1
	Topic: orders.placed	Partition: 0	Leader: 2	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
	Topic: orders.placed	Partition: 1	Leader: 2	Replicas: 2,3,1	Isr: 1,2,3	Elr: 	LastKnownElr: 
  11.882853  > elect preferred orders.placed-0
  11.883326  c1 orders.placed-0: leader b2 → b1 in epoch 2, partition epoch 3
  11.883546  b1 is leader of orders.placed-0 in epoch 2: leo 46, hw 46
  11.883546    -- A preferred election makes broker 1 the leader in epoch 2.
  11.883589  b3 is follower of orders.placed-0 in epoch 2: leo 46, hw 46
  11.883593  b2 is follower of orders.placed-0 in epoch 2: leo 46, hw 46
  11.883593    -- In epoch 2, the old leader rejects its pending requests.
  11.883593  > describe orders.placed
Topic: orders.placed	TopicId: Px1g16dlj5HuLKWifvQd8Q	PartitionCount: 2	ReplicationFactor: 3	Configs: min.insync.replicas=1
	Topic: orders.placed	Partition: 0	Leader: 1	Replicas: 1,2,3	Isr: 1,2,3	Elr: 	LastKnownElr: 
	Topic: orders.placed	Partition: 1	Leader: 2	Replicas: 2,3,1	Isr: 1,2,3	Elr: 	LastKnownElr: 
  11.883704  admin has the answer to ElectLeaders
  11.883869  b1 hears that b2 is at 46 of orders.placed-0 (knew -1)
  11.884069  b1 hears that b3 is at 46 of orders.placed-0 (knew -1)
  11.983593    -- All three replicas have the 46 records that were sent.
