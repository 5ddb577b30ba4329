# A committed record is below the high watermark, while a committed offset is the place that a consumer group has saved. After a restart, a consumer reads the records between the two again.
# Source: Partition.maybeIncrementLeaderHW; ConsumerCoordinator.commitOffsetsSync, initWithCommittedOffsetsIfNeeded.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=3,1,2
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
consumer app group.id=billing enable.auto.commit=false auto.offset.reset=earliest session.timeout.ms=10000
produce orders o{n} count=30 from=shop
subscribe orders by=app
run until app received=30
commit by=app
run until app commit=ok
produce orders o{n} first=30 count=15 from=shop
run until app received=45
settle
run 1s
begin
say record "Every record below the high watermark is committed." "The high watermark is 45, so the records up to offset 44 are committed. The consumer, app, has read them all."
focus orders-0@44 high-watermark
expect orders-0 leo=45 hw=45 isr=1,2,3
expect app.orders-0 position=45
run 1s
say offset "A committed offset is the place that a group has saved." "The billing group last committed offset 30. The consumer's position is now 45, but that exists only in its memory."
focus orders-0@30 saved-offsets
expect billing.orders-0 saved=30 lag=15
run 1s
crash app
run until billing state=Empty
say crashed "The consumer has crashed, and its position is gone." "The brokers still have both numbers. The high watermark is 45, and the committed offset is 30."
focus orders-0@30 saved-offsets
expect orders-0 hw=45
expect billing.orders-0 saved=30
run 1s
start app
say resumed "After its restart, the consumer is back at offset 30." "It asked the group where to start, and got the committed offset. The high watermark plays no part in that."
focus orders-0@30 app saved-offsets
show for 3006ms                         # the group rebalances for 3 s, and then the consumer fetches
run until app received=60
say again "The consumer has read 15 records for the second time." "Records o30 to o44 were committed all along. Replication keeps records safe, but only a committed offset says which of them a group has processed."
focus orders-0@30 orders-0@44 app saved-offsets
expect app duplicated=15
expect app.orders-0 position=45
expect billing.orders-0 saved=30
run 1s
commit by=app
run until app commit=ok
say saved "The group's committed offset is now 45 too." "Another restart would repeat nothing. By default, a consumer commits every 5 seconds, so a crash repeats whatever it has read since then."
focus orders-0 saved-offsets
expect billing.orders-0 saved=45 lag=0
expect orders-0 hw=45
run 20ms
---
   0.000000    -- Every record below the high watermark is committed.
   1.000000    -- A committed offset is the place that a group has saved.
   2.000000  > crash app
   2.000000  app crashes
  11.489437  b3 appends 3 of __consumer_offsets-0: leo 4, hw 3, epoch 0
  11.489437  group billing: app session-expired
  11.489437  group billing is Empty in epoch 2
  11.489437    -- The consumer has crashed, and its position is gone.
  11.489640  b1 copies 3 of __consumer_offsets-0: leo 4, hw 3, epoch 0
  11.489726  b2 copies 3 of __consumer_offsets-0: leo 4, hw 3, epoch 0
  11.489941  b3 hears that b1 is at 4 of __consumer_offsets-0 (knew 3)
  11.490110  b3 hears that b2 is at 4 of __consumer_offsets-0 (knew 3)
  11.490110  b3 (leader) __consumer_offsets-0: hw 3 → 4
  11.990144  b1 (follower) __consumer_offsets-0: hw 3 → 4
  11.990399  b2 (follower) __consumer_offsets-0: hw 3 → 4
  12.489437  > start app
  12.489437  app starts
  12.489437    -- After its restart, the consumer is back at offset 30.
  12.492332  group billing: app joined
  12.492332  group billing is PreparingRebalance in epoch 2
  15.492955  b3 appends 4 of __consumer_offsets-0: leo 5, hw 4, epoch 0
  15.493158  b1 copies 4 of __consumer_offsets-0: leo 5, hw 4, epoch 0
  15.493244  b2 copies 4 of __consumer_offsets-0: leo 5, hw 4, epoch 0
  15.493459  b3 hears that b1 is at 5 of __consumer_offsets-0 (knew 4)
  15.493628  b3 hears that b2 is at 5 of __consumer_offsets-0 (knew 4)
  15.493628  b3 (leader) __consumer_offsets-0: hw 4 → 5
  15.493628  group billing is Stable in epoch 3
  15.493905  app gets orders-0
  15.494528  app starts orders-0 at 30
  15.495762  app reads orders-0 from 30, position 45
  15.495762    -- The consumer has read 15 records for the second time.
  15.993662  b1 (follower) __consumer_offsets-0: hw 4 → 5
  15.993917  b2 (follower) __consumer_offsets-0: hw 4 → 5
  16.495762  > commit by=app
  16.496108  b3 appends 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
  16.496311  b1 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
  16.496397  b2 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
  16.496612  b3 hears that b1 is at 6 of __consumer_offsets-0 (knew 5)
  16.496781  b3 hears that b2 is at 6 of __consumer_offsets-0 (knew 5)
  16.496781  b3 (leader) __consumer_offsets-0: hw 5 → 6
  16.496781  group billing has committed 45 of orders-0
  16.497058    -- The group's committed offset is now 45 too.
