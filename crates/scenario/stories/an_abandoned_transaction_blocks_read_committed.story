# A producer dies in the middle of a transaction. Until the coordinator aborts it, read_committed consumers can't read past it, even to other producers' records.
# Source: UnifiedLog.lastStableOffset; TransactionCoordinator.abortTimedOutTransactions; CompletedFetch.nextFetchedRecord; KIP-98.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic orders assignment=1,2,3 min.insync.replicas=2
producer pay transactional.id=pay-1 transaction.timeout.ms=15000
producer shop
consumer app isolation.level=read_committed
consume orders-0 by=app
produce orders o1 from=shop
run until app.orders-0 position=1
settle
begin
say start "The pay producer shares a partition with another producer." "The pay producer hasn't started its transaction yet. The app consumer uses isolation.level=read_committed, so it can't read past an open transaction."
focus orders-0 pay app
run 20ms
transaction begin pay
produce orders p1 from=pay
run until pay acknowledged=1
say open "The pay producer has an open transaction at offset 1." "That is now the last stable offset, where read_committed consumers stop. Record p1 is below the high watermark, but app doesn't receive it."
expect orders-0 hw=2 last-stable-offset=1
expect pay coordinator=2 transaction-state=Ongoing
run 20ms
crash pay
produce orders o{n} count=2 first=2 from=shop
run until shop acknowledged=3
say blocked "The pay producer has crashed, blocking the shop's records." "Records o2 and o3 are fully replicated and aren't part of a transaction. But a log is read in order, and the transaction at offset 1 is still open."
expect orders-0 hw=4 last-stable-offset=1
expect app.orders-0 position=1
run 2s
say waiting "The pay producer is gone, but its transaction stays open." "The transaction is still listed as open in __transaction_state. Losing the connection doesn't end it, but reaching transaction.timeout.ms (60 s by default) will."
kafka-transactions describe pay-1
run until pay transaction-state=PrepareAbort max=30s
say timed-out "The abort is recorded in __transaction_state." "A transaction is aborted once it exceeds its timeout, which producers can lower. Broker 2, the coordinator, replicated the abort and is sending the marker to orders-0."
expect time at=15s..26s
run until app.orders-0 position=5
say freed "The marker is replicated, and app resumes reading." "It receives o2 and o3. The aborted record, p1, stays in the log, but the consumer skips it."
focus orders-0 app
show for 10ms
expect orders-0 log=o1,p1,o2,o3,abort read-committed=o1,o2,o3 last-stable-offset=5
expect app received=3
run 20ms
---
   0.000000    -- The pay producer shares a partition with another producer.
   0.020000  > transaction begin pay
   0.020000  pay beginTransaction(): ok
   0.020000  > produce orders p1 from=pay
   0.025488  pay sends 1 record of orders-0 to b1
   0.026251  b2 appends 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.026540  b3 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.026585  b1 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.026901  b2 hears that b3 is at 2 of __transaction_state-0 (knew 1)
   0.026974  b2 hears that b1 is at 2 of __transaction_state-0 (knew 1)
   0.026974  b2 (leader) __transaction_state-0: hw 1 → 2
   0.026974  b2 records transaction pay-1: Ongoing, epoch 0
   0.027308  b1 appends 1 of orders-0: leo 2, hw 1, epoch 0
   0.027511  b3 copies 1 of orders-0: leo 2, hw 1, epoch 0
   0.027642  b2 copies 1 of orders-0: leo 2, hw 1, epoch 0
   0.027764  b1 hears that b3 is at 2 of orders-0 (knew 1)
   0.028060  b1 hears that b2 is at 2 of orders-0 (knew 1)
   0.028060  b1 (leader) orders-0: hw 1 → 2
   0.028060  b1 answers the produce of pay to orders-0: NONE
   0.028359  pay is told: 1 record acknowledged, from 1 of orders-0
   0.028359    -- The pay producer has an open transaction at offset 1.
   0.048359  > crash pay
   0.048359  pay crashes
   0.048359  > produce orders o{n} count=2 first=2 from=shop
   0.053359  shop sends 2 records of orders-0 to b1
   0.053702  b1 appends 2..3 of orders-0: leo 4, hw 2, epoch 0
   0.053905  b3 copies 2..3 of orders-0: leo 4, hw 2, epoch 0
   0.053905  b3 (follower) orders-0: hw 1 → 2
   0.054036  b2 copies 2..3 of orders-0: leo 4, hw 2, epoch 0
   0.054036  b2 (follower) orders-0: hw 1 → 2
   0.054158  b1 hears that b3 is at 4 of orders-0 (knew 2)
   0.054454  b1 hears that b2 is at 4 of orders-0 (knew 2)
   0.054454  b1 (leader) orders-0: hw 2 → 4
   0.054454  b1 answers the produce of shop to orders-0: NONE
   0.054728  shop is told: 2 records acknowledged, from 2 of orders-0
   0.054728    -- The pay producer has crashed, blocking the shop's records.
   0.527190  b3 (follower) __transaction_state-0: hw 1 → 2
   0.527308  b1 (follower) __transaction_state-0: hw 1 → 2
   0.554361  b3 (follower) orders-0: hw 2 → 4
   0.554788  b2 (follower) orders-0: hw 2 → 4
   2.054728    -- The pay producer is gone, but its transaction stays open.
   2.054728  > kafka-transactions describe pay-1
CoordinatorId	TransactionalId	ProducerId	ProducerEpoch	TransactionState	TransactionTimeoutMs	CurrentTransactionStartTimeMs	TransactionDurationMs	TopicPartitions	
2            	pay-1          	1000      	0            	Ongoing         	15000               	645                          	2029                 	orders-0       	
  19.398455  b2 appends 2 of __transaction_state-0: leo 3, hw 2, epoch 0
  19.398744  b3 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
  19.398789  b1 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
  19.399105  b2 hears that b3 is at 3 of __transaction_state-0 (knew 2)
  19.399178  b2 hears that b1 is at 3 of __transaction_state-0 (knew 2)
  19.399178  b2 (leader) __transaction_state-0: hw 2 → 3
  19.399178  b2 records transaction pay-1: PrepareAbort, epoch 1, timed out
  19.399178    -- The abort is recorded in __transaction_state.
  19.399596  b1 appends 4 of orders-0: leo 5, hw 4, epoch 0
  19.399596  4 of orders-0 is a marker: abort
  19.399799  b3 copies 4 of orders-0: leo 5, hw 4, epoch 0
  19.399930  b2 copies 4 of orders-0: leo 5, hw 4, epoch 0
  19.400052  b1 hears that b3 is at 5 of orders-0 (knew 4)
  19.400348  b1 hears that b2 is at 5 of orders-0 (knew 4)
  19.400348  b1 (leader) orders-0: hw 4 → 5
  19.400621  app reads orders-0 from 1, position 5
  19.400621    -- The marker is replicated, and app resumes reading.
  19.400682  b2 appends 3 of __transaction_state-0: leo 4, hw 3, epoch 0
  19.400971  b3 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
  19.400971  b3 (follower) __transaction_state-0: hw 2 → 3
  19.401016  b1 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
  19.401016  b1 (follower) __transaction_state-0: hw 2 → 3
  19.401332  b2 hears that b3 is at 4 of __transaction_state-0 (knew 3)
  19.401405  b2 hears that b1 is at 4 of __transaction_state-0 (knew 3)
  19.401405  b2 (leader) __transaction_state-0: hw 3 → 4
  19.401405  b2 records transaction pay-1: CompleteAbort, epoch 1
