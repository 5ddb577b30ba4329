# A batch of three records is appended, fetched by two followers, committed, acknowledged and read.
# Source: Partition.appendRecordsToLeader, maybeIncrementLeaderHW; DelayedProduce.tryComplete; DelayedFetch.tryComplete; KIP-951.
# The producer chooses partition 0 itself: the keys alone would spread them.
cluster brokers=3 racks=a,b,c seed=10      # a seed in which broker 2 is nearer to broker 1 than broker 3 is
topic orders assignment=1,2,3/2,3,1
producer producer
consumer consumer
produce orders value=ord-{n} first=1000 count=42 partition=0 from=producer
settle
consume orders-0 from=42 by=consumer
commit orders-0 offset=30 by=consumer
run 900ms
expect orders-0 leader=1 epoch=0 isr=1,2,3 leo=42 hw=42
expect orders-1 leader=2 epoch=0 isr=1,2,3 leo=0 hw=0
begin
say start "Three replicas, one leader." "Broker 1 leads partition 0 of orders. Its followers, brokers 2 and 3, copy its log in the same order, at the same offsets. Broker 2 leads partition 1."
focus orders-0
run 20ms
say waiting "Two fetches are already waiting." "Followers fetch even when there is no new data. Each leader parks two requests for up to half a second. The two on broker 1 ask for offset 42."
expect b2.orders-0 role=follower leo=42 hw=42 leader-knows=42
expect b3.orders-0 role=follower leo=42 hw=42 leader-knows=42
run 20ms
say sending "The producer sends three records in one batch." "It chose partition 0 for AQ to AS. With acks=all, it will get an acknowledgement once every in-sync replica has them."
focus orders-0 producer
show for 5250us
label sent
produce orders value=ord-1042 headers=source:producer partition=0 from=producer
produce orders value=ord-1043 headers=source:producer partition=0 from=producer
produce orders value=ord-1044 headers=source:producer partition=0 from=producer
run until b1.orders-0 leo=45
# linger.ms 5, one way 0.2 to 0.4 ms, service 0.05 to 0.1 ms
expect time since=sent at=5.25ms..5.5ms
say appended "The leader has the records, but they can't be read yet." "Broker 1 appended them at offsets 42 to 44, and they are on their way to both followers. Consumers stop at the high watermark, which is still 42."
focus orders-0@42 orders-0@43 orders-0@44
show for 120us
expect b1.orders-0 leo=45 hw=42 epochs=0@0
expect orders-0@42 value=ord-1042 producer=producer epoch=0 batch=42
expect orders-0@44 value=ord-1044 batch=42
expect producer sent=45 acknowledged=42
expect consumer.orders-0 position=42 saved=30
run until b2.orders-0 leo=45
say pulled "Broker 2 has the batch, but broker 1 doesn't know yet." "A follower reports its progress only through its next fetch request. Broker 1 will find out when broker 2 fetches from offset 45."
expect b2.orders-0 leo=45 hw=42 leader-knows=42
run until b2.orders-0 leader-knows=45
say one-of-two "One follower is not enough." "With acks=all, the leader waits for every replica in the ISR. That includes broker 3, which is still at offset 42 as far as the leader knows."
focus orders-0 b3
expect b3.orders-0 leader-knows=42
expect orders-0 hw=42 isr=1,2,3
run until orders-0 hw=45
say committed "All three records are now committed." "Broker 3 fetched from offset 45. That is now the lowest position in the ISR, so the high watermark moves to 45 and consumers can read up to offset 44."
focus orders-0@44 orders-0@43 orders-0@42
show for 120us
expect b3.orders-0 leader-knows=45
expect producer acknowledged=42
run until producer acknowledged=45
say acknowledged "The producer gets its acknowledgement." "This means that every in-sync replica has the records. It doesn't mean that they have been written to disk, or that anyone has read them."
expect b1.orders-0 flushed=0
expect b2.orders-0 flushed=0 hw=42
run until consumer.orders-0 position=45
say read "The consumer reads up to the high watermark." "Its position is now 45, but its saved (committed) offset is still 30. That is where it would resume after a restart."
expect consumer.orders-0 position=45 saved=30 lag=0
focus orders-0 consumer
expect b2.orders-0 hw=42
expect b3.orders-0 hw=42
run 10ms
say late "The followers are the last to find out." "They get the new high watermark in their next fetch response. Until then, broker 2's high watermark stays at 42."
focus orders-0 followers high-watermark
run until b2.orders-0 hw=45 max=1s
run until b3.orders-0 hw=45 max=1s
# Both parked for replica.fetch.wait.max.ms = 500 ms: nothing woke them.
expect time since=sent at=505ms..510ms
say one-history "All three logs are now identical." "They have the same records, offsets and high watermark. Partition 1 is unaffected, because each partition has its own offsets."
expect b1.orders-0 leo=45 hw=45
expect b2.orders-0 leo=45 hw=45
expect b3.orders-0 leo=45 hw=45
expect orders-1 leo=0 hw=0
run 100ms
label crashed
crash b1
say crash "Broker 1 has crashed, but the cluster hasn't noticed yet." "The bar shows the time left in broker 1's session. The controller waits for 9 seconds after the last heartbeat before it treats a broker as down."
focus b1 orders-0
run 1s
produce orders value=ord-1045 headers=source:producer partition=0 from=producer
run 1s
say waits "A new order arrives and has to wait." "Broker 1 is down but still listed as the leader, so AT can't be written yet. The producer buffers it until a leader responds."
focus orders-0 producer
expect producer sent=46 acknowledged=45 failed=0
expect orders-0 leader=1 epoch=0 isr=1,2,3
run until orders-0 leader=2 max=20s
# 9 s after the last heartbeat; heartbeats come every 2 s, the check every 1.125 s
expect time since=crashed at=7s..10.2s
say elected "Broker 2 is the new leader, in epoch 1." "Every election starts a new epoch. Kafka picks the first live, in-sync broker in the partition's replica list. Broker 2 has every committed record."
show for 5ms
focus orders-0
expect orders-0 leader=2 epoch=1 partition-epoch=1 isr=2,3 elr=
expect orders-1 leader=2 epoch=0 partition-epoch=1 isr=2,3
run until b2.orders-0 role=leader
expect b2.orders-0 leo=45 hw=45 epochs=0@0,1@45
run until producer acknowledged=46 max=5s
say goes-on "Writes resume at offset 45." "The producer found broker 2 and sent AT there. The offsets continue where they left off, and the band below them shows the new epoch."
focus orders-0@45 producer
expect orders-0@45 value=ord-1045 epoch=1 batch=45
expect orders-0 leo=46 hw=46
expect b3.orders-0 leo=46 epochs=0@0,1@45
expect producer sent=46 acknowledged=46 failed=0
run until consumer.orders-0 position=46 max=5s
say read-on "The consumer continues reading from broker 2." "It resumed at offset 45 and received AT. No record was skipped or read twice."
focus consumer orders-0
expect consumer.orders-0 saved=30
run 1s
start b1
run until b1.orders-0 role=follower
say return "The old leader comes back as a follower." "It learns about epoch 1 and fetches from offset 45, the end of its log. That is also where epoch 0 ends in the new leader's log."
focus orders-0 b1
expect b1.orders-0 epoch=1 leo=45 epochs=0@0
run until b1.orders-0 leo=46
say caught-up "Broker 1 has AT, the record it missed." "It keeps all of its earlier records, because they were committed before it crashed."
focus orders-0@45
expect b1.orders-0 leo=46 epochs=0@0,1@45
run until orders-0 isr=1,2,3 max=5s
run until orders-1 isr=1,2,3 max=5s
settle
say rejoined "All three replicas are in sync, and broker 2 remains leader." "Broker 1 is the preferred leader, because it is first in the replica list. However, it doesn't regain leadership just by coming back."
focus orders-0 b1 isr preferred
expect orders-0 leader=2 epoch=1 partition-epoch=2 leo=46 hw=46
describe orders
run 20ms
elect preferred orders-0
run until b1.orders-0 role=leader
say preferred "A preferred election makes broker 1 the leader in epoch 2." "Broker 2 still thinks it is the leader, and broker 3 still follows it. Operators can trigger this election, and the controller checks every five minutes."
focus orders-0
expect orders-0 leader=1 epoch=2 partition-epoch=3 isr=1,2,3
expect orders-1 leader=2 epoch=0 isr=1,2,3
run until b2.orders-0 role=follower
run until b3.orders-0 epoch=2
settle
say fenced "In epoch 2, the old leader rejects its pending requests." "The crosses are broker 2's FENCED_LEADER_EPOCH responses to brokers 1 and 3 and the consumer. New fetches for partition 0 go to broker 1."
focus orders-0
show for 220us
expect b1.orders-0 leo=46 hw=46
expect b2.orders-0 leo=46 hw=46
expect b3.orders-0 leo=46 hw=46
expect producer acknowledged=46 failed=0
describe orders
run 100ms
say end "All three replicas have the 46 records that were sent." "After one crash and two elections, all three logs end with AT. No record was lost, and the consumer didn't read any twice."
