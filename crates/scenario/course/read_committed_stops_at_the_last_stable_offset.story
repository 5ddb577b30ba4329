# A read_committed consumer reads up to the last stable offset, the start of the first transaction that is still open or whose marker isn't committed yet.
# Source: UnifiedLog.lastStableOffset; ProducerStateManager.firstUnstableOffset; CompletedFetch.nextFetchedRecord; KIP-98. Batches and markers are written by hand: there is no transaction coordinator here.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
consumer consumer-1 isolation.level=read_committed
consumer consumer-2
produce orders value=m0 from=producer
settle
consume orders-0 by=consumer-1
consume orders-0 by=consumer-2
run 700ms
expect consumer-1.orders-0 position=1
expect consumer-2.orders-0 position=1
begin
say start "Two consumers have reached the end of the log." "Here, consumer-1 sets isolation.level=read_committed, while consumer-2 uses the default, read_uncommitted. Both have read A."
focus orders-0 consumer-1 consumer-2
ask open "A transaction writes two records and stays open. Then another producer writes D. What does the read_committed consumer get?"
answer wrong "Only D, which isn't part of a transaction" "consumer-1 received=2" "It would get only D once the transaction was aborted. Until the transaction ends, the consumer can't skip its records." replace="run until opened error=NONE" with="run 1s; request write-txn-markers b1 orders-0 producer-id=900 producer-epoch=1 result=abort; run 1s"
answer wrong "All three, once every replica has them" "consumer-1 received=4" "That is what a read_uncommitted consumer gets." replace="isolation.level=read_committed" with="isolation.level=read_uncommitted"
answer right "None of them" "consumer-1 received=1" "It reads in order and stops where the oldest open transaction starts."
run 20ms
request produce b1 orders-0 value=t{n} first=1 count=2 acks=all producer-id=900 transactional=true as=opened
run until opened error=NONE
produce orders value=m3 from=producer
run until producer acknowledged=2
run until consumer-2.orders-0 position=4
reveal
say open "Four records are committed, but consumer-1 has read only one." "B and C belong to an open transaction from admin (producer 900). It starts at the last stable offset, where read_committed consumers stop, so D has to wait too."
focus orders-0@1 orders-0@2 consumer-1
expect orders-0 leo=4 hw=4 last-stable-offset=1
expect consumer-1.orders-0 position=1
run 600ms
hold b2>b1:fetch
hold b3>b1:fetch
run 600ms
request write-txn-markers b1 orders-0 producer-id=900 producer-epoch=1 result=commit as=ended
run until b1.orders-0 leo=5
run 100ms
say marker "Fetches are held, so only the leader has the commit marker." "A transaction ends with a marker, which is also a record. Until the marker is replicated, the last stable offset can't advance, and consumer-1 waits."
focus orders-0@4 consumer-1
expect orders-0@4 control=commit producer-id=900
expect orders-0 hw=4 last-stable-offset=1
expect ended error=waiting
release b2>b1:fetch
release b3>b1:fetch
run until consumer-1.orders-0 position=5 max=5s
say visible "The marker is committed, so consumer-1 resumes reading." "No open transaction is holding back the last stable offset now. The consumer receives B, C and D together and skips the marker."
focus orders-0 consumer-1
expect orders-0 hw=5 last-stable-offset=5
expect ended error=NONE
run 600ms
request produce b1 orders-0 value=u5 acks=all producer-id=900 producer-epoch=1 transactional=true as=second
run until second error=NONE
run until consumer-2.orders-0 position=6
request write-txn-markers b1 orders-0 producer-id=900 producer-epoch=2 result=abort as=aborted
run until consumer-1.orders-0 position=7 max=5s
say aborted "A second transaction aborts, but record E stays in the log." "The abort marker is at offset 6. Record E is hidden from consumer-1, but consumer-2 has already read it."
focus orders-0@5
expect orders-0@5 value=u5 producer-id=900 producer-epoch=1 sequence=0
expect orders-0@6 control=abort
request fetch b1 orders-0 offset=5 isolation=read_committed as=looked
run until looked error=NONE
expect looked records=2 aborted=1 last-stable-offset=7
settle
expect orders-0 leo=7 hw=7 last-stable-offset=7
say end "Offsets 4, 5 and 6 have nothing for consumer-1 to read." "They hold two markers and an aborted record. Gaps like these don't mean that data was lost."
focus orders-0@4 orders-0@5 orders-0@6
show for 10ms
run 20ms
