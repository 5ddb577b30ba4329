# acks=0 doesn't wait at all, acks=1 waits for the leader, and acks=all waits for every in-sync replica. None of them waits for a disk.
# Source: ReplicaManager.appendRecords; DelayedProduce.tryComplete; Sender.sendProduceRequest.
cluster brokers=3
topic orders assignment=1,2,3
producer producer-1 acks=0
producer producer-2 acks=1
producer producer-3 acks=all
# Each has metadata and a connection before it counts.
produce orders value=warm-up from=producer-1
produce orders value=warm-up from=producer-2
produce orders value=warm-up from=producer-3
settle
run 700ms
expect orders-0 leo=3 hw=3
begin
say start "Three producers use acks=0, acks=1 and acks=all." "Each has sent one record to the same leader and is about to send another. The only difference between them is what they wait for."
focus orders-0
ask disks "When the acks=all record is acknowledged, which brokers have flushed it to disk?"
answer wrong "All three" "b1.orders-0 flushed=6 and b2.orders-0 flushed=6 and b3.orders-0 flushed=6" "That requires flush.messages=1, which isn't the default." replace="assignment=1,2,3" with="assignment=1,2,3 flush.messages=1"
answer wrong "Only the leader" "b1.orders-0 flushed=6 and b2.orders-0 flushed=0" "The leader would need its own reason to flush. No acks setting makes it do that."
answer right "None" "b1.orders-0 flushed=0 and b2.orders-0 flushed=0 and b3.orders-0 flushed=0" "All three have it in memory. The operating system writes it to disk later."
run 20ms
label none
say acks-0 "With acks=0, a write is complete once it is sent." "Record D is still in flight, and the broker won't send a response. The producer has no way of knowing whether it was written."
focus orders-0 producer-1
show for 5120us
produce orders value=k0 from=producer-1
run until producer-1 acknowledged=2
# linger.ms 5, and nothing else
expect time since=none at=5ms
expect orders-0 leo=3 hw=3
run 600ms
label one
say acks-1 "With acks=1, a write is complete once the leader has it." "The leader didn't wait for its followers, and broker 2 doesn't have E yet. Had the leader crashed before either follower copied E, the record would be lost."
focus orders-0@4 producer-2
show until producer-2 acknowledged=2
produce orders value=k1 from=producer-2
run until producer-2 acknowledged=2
# linger 5 ms, there 0.25 to 0.5 ms, back 0.2 to 0.4 ms
expect time since=one at=5.45ms..5.9ms
expect b1.orders-0 leo=5 hw=4
run 600ms
label all
say acks-all "With acks=all, a write waits for every in-sync replica." "Both followers have F and have fetched again, so the high watermark can finally pass it. The tick is the acknowledgement on its way to the producer."
focus orders-0@5 producer-3
show until orders-0 hw=6
produce orders value=k2 from=producer-3
run until producer-3 acknowledged=2
# as acks=1, and for the slower follower: answer 0.2 to 0.4 ms, next fetch 0.25 to 0.5 ms
expect time since=all at=5.9ms..6.8ms
expect b1.orders-0 leo=6 hw=6
reveal
say end "Record F is acknowledged, but no broker has flushed it." "With acks=all, the leader waits for replication, not for a flush to disk. That takes one more round trip than acks=1, and longer if a follower is slow."
focus orders-0@5 producer-3 disks
expect b1.orders-0 flushed=0
expect b2.orders-0 flushed=0 leo=6
expect b3.orders-0 flushed=0 leo=6
run 600ms
