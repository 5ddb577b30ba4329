# An application crashes between reading a record and committing. It processes the record twice, but read_committed consumers see the result only once.
# Source: KafkaProducer.sendOffsetsToTransaction; TransactionCoordinator.handleInitProducerId; OffsetMetadataManager.replayEndTransactionMarker; KIP-98, KIP-447.
cluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 group.initial.rebalance.delay.ms=0
topic __consumer_offsets assignment=3,1,2
topic __transaction_state assignment=3,2,1 min.insync.replicas=2
topic orders assignment=1,2,3 min.insync.replicas=2
topic invoices assignment=2,3,1 min.insync.replicas=2
request produce b1 orders-0 key=o1
producer writer transactional.id=billing-1
consumer reader group.id=billing enable.auto.commit=false auto.offset.reset=earliest isolation.level=read_committed session.timeout.ms=6000 heartbeat.interval.ms=2000
subscribe orders by=reader
run until reader received=1 max=30s
settle
begin
say start "Order o1 has been read, but there is no invoice yet." "The application's reader has o1, but its writer hasn't started a transaction. The application must write the invoice and commit offset 1 atomically."
focus orders-0 invoices-0 reader writer
run 20ms
transaction copy writer of=reader to=invoices
run until writer acknowledged=1
say both "The invoice is written, and offset 1 is pending." "The invoice (o1 in invoices-0) and the offset are part of the same open transaction. Neither counts as saved until it has a commit marker."
focus invoices-0 orders-0
expect writer transaction-partitions=__consumer_offsets-0,invoices-0
expect billing.orders-0 saved=-1 pending=1
run 20ms
crash writer reader
say crashed "The application crashes before it commits." "The invoice is already on all three brokers, and nothing will remove it from their logs."
focus invoices-0 orders-0
run 500ms
start writer reader
run until writer transaction=ready
say fenced "Restarting the application aborts the old transaction." "The invoice is struck out, and the pending offset is discarded. The coordinator aborts anything left open by a producer with the same transactional.id."
focus invoices-0 orders-0
expect invoices-0 log=o1,abort
expect billing.orders-0 saved=-1 pending=-1
run until reader received=2 max=30s
say twice "No offset was saved, so o1 is read a second time." "Exactly-once semantics don't prevent that. Any other side effect of processing the record, such as an email or a database write, happens twice."
focus orders-0 invoices-0
run 20ms
transaction copy writer of=reader to=invoices
transaction commit writer
run until writer transaction-state=CompleteCommit
say once "The invoice is in the log twice, but only one copy counts." "The copy at offset 0 is aborted, and the one at offset 2 is committed. Consumers skip aborted records with read_committed, but not with the default, read_uncommitted."
focus invoices-0 orders-0
expect invoices-0 log=o1,abort,o1,commit read-committed=o1
expect billing.orders-0 saved=1
run 20ms
say covers "The invoice and the offset each have a commit marker." "They were committed together. Exactly-once covers writes to this Kafka cluster, provided that consumers use read_committed and no partition loses data."
focus invoices-0 __consumer_offsets-0
run 20ms
---
   0.000000    -- Order o1 has been read, but there is no invoice yet.
   0.020000  > transaction copy writer of=reader to=invoices
   0.020000  writer beginTransaction(): ok
   0.022483  b3 appends 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.022686  b1 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.022772  b2 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.022987  b3 hears that b1 is at 2 of __transaction_state-0 (knew 1)
   0.023156  b3 hears that b2 is at 2 of __transaction_state-0 (knew 1)
   0.023156  b3 (leader) __transaction_state-0: hw 1 → 2
   0.023156  b3 records transaction billing-1: Ongoing, epoch 0
   0.023380  b3 appends 2 of __consumer_offsets-0: leo 3, hw 2, epoch 0
   0.023583  b1 copies 2 of __consumer_offsets-0: leo 3, hw 2, epoch 0
   0.023583  b1 (follower) __transaction_state-0: hw 1 → 2
   0.023669  b2 copies 2 of __consumer_offsets-0: leo 3, hw 2, epoch 0
   0.023669  b2 (follower) __transaction_state-0: hw 1 → 2
   0.023884  b3 hears that b1 is at 3 of __consumer_offsets-0 (knew 2)
   0.024053  b3 hears that b2 is at 3 of __consumer_offsets-0 (knew 2)
   0.024053  b3 (leader) __consumer_offsets-0: hw 2 → 3
   0.024436  writer sendOffsetsToTransaction(): ok
   0.026350  writer sends 1 record of invoices-0 to b2
   0.027005  b3 appends 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.027208  b1 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.027208  b1 (follower) __consumer_offsets-0: hw 2 → 3
   0.027294  b2 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.027294  b2 (follower) __consumer_offsets-0: hw 2 → 3
   0.027509  b3 hears that b1 is at 3 of __transaction_state-0 (knew 2)
   0.027678  b3 hears that b2 is at 3 of __transaction_state-0 (knew 2)
   0.027678  b3 (leader) __transaction_state-0: hw 2 → 3
   0.027678  b3 records transaction billing-1: Ongoing, epoch 0
   0.027967  b2 appends 0 of invoices-0: leo 1, hw 0, epoch 0
   0.028256  b3 copies 0 of invoices-0: leo 1, hw 0, epoch 0
   0.028301  b1 copies 0 of invoices-0: leo 1, hw 0, epoch 0
   0.028617  b2 hears that b3 is at 1 of invoices-0 (knew 0)
   0.028690  b2 hears that b1 is at 1 of invoices-0 (knew 0)
   0.028690  b2 (leader) invoices-0: hw 0 → 1
   0.028690  b2 answers the produce of writer to invoices-0: NONE
   0.028907  writer is told: 1 record acknowledged, from 0 of invoices-0
   0.028907    -- The invoice is written, and offset 1 is pending.
   0.048907  > crash writer reader
   0.048907  writer crashes
   0.048907  reader crashes
   0.048907    -- The application crashes before it commits.
   0.527712  b1 (follower) __transaction_state-0: hw 2 → 3
   0.527967  b2 (follower) __transaction_state-0: hw 2 → 3
   0.528906  b3 (follower) invoices-0: hw 0 → 1
   0.529024  b1 (follower) invoices-0: hw 0 → 1
   0.548907  > start writer reader
   0.548907  writer starts
   0.548907  reader starts
   0.551669  b3 appends 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.551802  group billing: reader joined
   0.551802  group billing is PreparingRebalance in epoch 1
   0.551872  b1 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.551958  b2 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.552173  b3 hears that b1 is at 4 of __transaction_state-0 (knew 3)
   0.552342  b3 hears that b2 is at 4 of __transaction_state-0 (knew 3)
   0.552342  b3 (leader) __transaction_state-0: hw 3 → 4
   0.552342  b3 records transaction billing-1: PrepareAbort, epoch 1
   0.552622  b3 appends 3 of __consumer_offsets-0: leo 4, hw 3, epoch 0
   0.552622  3 of __consumer_offsets-0 is a marker: abort
   0.552703  b2 appends 1 of invoices-0: leo 2, hw 1, epoch 0
   0.552703  1 of invoices-0 is a marker: abort
   0.552825  b1 copies 3 of __consumer_offsets-0: leo 4, hw 3, epoch 0
   0.552825  b1 (follower) __transaction_state-0: hw 3 → 4
   0.552911  b2 copies 3 of __consumer_offsets-0: leo 4, hw 3, epoch 0
   0.552911  b2 (follower) __transaction_state-0: hw 3 → 4
   0.552992  b3 copies 1 of invoices-0: leo 2, hw 1, epoch 0
   0.553037  b1 copies 1 of invoices-0: leo 2, hw 1, epoch 0
   0.553126  b3 hears that b1 is at 4 of __consumer_offsets-0 (knew 3)
   0.553295  b3 hears that b2 is at 4 of __consumer_offsets-0 (knew 3)
   0.553295  b3 (leader) __consumer_offsets-0: hw 3 → 4
   0.553353  b2 hears that b3 is at 2 of invoices-0 (knew 1)
   0.553426  b2 hears that b1 is at 2 of invoices-0 (knew 1)
   0.553426  b2 (leader) invoices-0: hw 1 → 2
   0.553715  b3 appends 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.553918  b1 copies 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.553918  b1 (follower) __consumer_offsets-0: hw 3 → 4
   0.554004  b2 copies 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.554004  b2 (follower) __consumer_offsets-0: hw 3 → 4
   0.554219  b3 hears that b1 is at 5 of __transaction_state-0 (knew 4)
   0.554388  b3 hears that b2 is at 5 of __transaction_state-0 (knew 4)
   0.554388  b3 (leader) __transaction_state-0: hw 4 → 5
   0.554388  b3 records transaction billing-1: CompleteAbort, epoch 1
   0.653204  b3 appends 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.653407  b1 copies 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.653407  b1 (follower) __transaction_state-0: hw 4 → 5
   0.653493  b2 copies 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.653493  b2 (follower) __transaction_state-0: hw 4 → 5
   0.653708  b3 hears that b1 is at 6 of __transaction_state-0 (knew 5)
   0.653877  b3 hears that b2 is at 6 of __transaction_state-0 (knew 5)
   0.653877  b3 (leader) __transaction_state-0: hw 5 → 6
   0.653877  b3 records transaction billing-1: Empty, epoch 2
   0.654260  writer initTransactions(): ok
   0.654260    -- Restarting the application aborts the old transaction.
   1.053642  b3 (follower) invoices-0: hw 1 → 2
   1.053760  b1 (follower) invoices-0: hw 1 → 2
   1.153911  b1 (follower) __transaction_state-0: hw 5 → 6
   1.154166  b2 (follower) __transaction_state-0: hw 5 → 6
   5.399605  group billing: reader session-expired
   5.399605  group billing is CompletingRebalance in epoch 2
   5.400228  b3 appends 4 of __consumer_offsets-0: leo 5, hw 4, epoch 0
   5.400431  b1 copies 4 of __consumer_offsets-0: leo 5, hw 4, epoch 0
   5.400517  b2 copies 4 of __consumer_offsets-0: leo 5, hw 4, epoch 0
   5.400732  b3 hears that b1 is at 5 of __consumer_offsets-0 (knew 4)
   5.400901  b3 hears that b2 is at 5 of __consumer_offsets-0 (knew 4)
   5.400901  b3 (leader) __consumer_offsets-0: hw 4 → 5
   5.400901  group billing is Stable in epoch 2
   5.401178  reader gets orders-0
   5.401801  reader finds no committed offset of orders-0
   5.403035  reader reads orders-0 from 0, position 1
   5.403035    -- No offset was saved, so o1 is read a second time.
   5.423035  > transaction copy writer of=reader to=invoices
   5.423035  writer beginTransaction(): ok
   5.423035  > transaction commit writer
   5.425518  b3 appends 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   5.425721  b1 copies 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   5.425721  b1 (follower) __consumer_offsets-0: hw 4 → 5
   5.425807  b2 copies 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   5.425807  b2 (follower) __consumer_offsets-0: hw 4 → 5
   5.426022  b3 hears that b1 is at 7 of __transaction_state-0 (knew 6)
   5.426191  b3 hears that b2 is at 7 of __transaction_state-0 (knew 6)
   5.426191  b3 (leader) __transaction_state-0: hw 6 → 7
   5.426191  b3 records transaction billing-1: Ongoing, epoch 2
   5.426415  b3 appends 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   5.426618  b1 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   5.426618  b1 (follower) __transaction_state-0: hw 6 → 7
   5.426704  b2 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   5.426704  b2 (follower) __transaction_state-0: hw 6 → 7
   5.426919  b3 hears that b1 is at 6 of __consumer_offsets-0 (knew 5)
   5.427088  b3 hears that b2 is at 6 of __consumer_offsets-0 (knew 5)
   5.427088  b3 (leader) __consumer_offsets-0: hw 5 → 6
   5.427471  writer sendOffsetsToTransaction(): ok
   5.427959  writer sends 1 record of invoices-0 to b2
   5.428614  b3 appends 7 of __transaction_state-0: leo 8, hw 7, epoch 0
   5.428817  b1 copies 7 of __transaction_state-0: leo 8, hw 7, epoch 0
   5.428817  b1 (follower) __consumer_offsets-0: hw 5 → 6
   5.428903  b2 copies 7 of __transaction_state-0: leo 8, hw 7, epoch 0
   5.428903  b2 (follower) __consumer_offsets-0: hw 5 → 6
   5.429118  b3 hears that b1 is at 8 of __transaction_state-0 (knew 7)
   5.429287  b3 hears that b2 is at 8 of __transaction_state-0 (knew 7)
   5.429287  b3 (leader) __transaction_state-0: hw 7 → 8
   5.429287  b3 records transaction billing-1: Ongoing, epoch 2
   5.429576  b2 appends 2 of invoices-0: leo 3, hw 2, epoch 0
   5.429865  b3 copies 2 of invoices-0: leo 3, hw 2, epoch 0
   5.429910  b1 copies 2 of invoices-0: leo 3, hw 2, epoch 0
   5.430226  b2 hears that b3 is at 3 of invoices-0 (knew 2)
   5.430299  b2 hears that b1 is at 3 of invoices-0 (knew 2)
   5.430299  b2 (leader) invoices-0: hw 2 → 3
   5.430299  b2 answers the produce of writer to invoices-0: NONE
   5.430516  writer is told: 1 record acknowledged, from 2 of invoices-0
   5.430995  b3 appends 8 of __transaction_state-0: leo 9, hw 8, epoch 0
   5.431198  b1 copies 8 of __transaction_state-0: leo 9, hw 8, epoch 0
   5.431198  b1 (follower) __transaction_state-0: hw 7 → 8
   5.431284  b2 copies 8 of __transaction_state-0: leo 9, hw 8, epoch 0
   5.431284  b2 (follower) __transaction_state-0: hw 7 → 8
   5.431499  b3 hears that b1 is at 9 of __transaction_state-0 (knew 8)
   5.431668  b3 hears that b2 is at 9 of __transaction_state-0 (knew 8)
   5.431668  b3 (leader) __transaction_state-0: hw 8 → 9
   5.431668  b3 records transaction billing-1: PrepareCommit, epoch 3
   5.431948  b3 appends 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   5.431948  6 of __consumer_offsets-0 is a marker: commit
   5.432029  b2 appends 3 of invoices-0: leo 4, hw 3, epoch 0
   5.432029  3 of invoices-0 is a marker: commit
   5.432051  writer commitTransaction(): ok
   5.432151  b1 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   5.432151  b1 (follower) __transaction_state-0: hw 8 → 9
   5.432237  b2 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   5.432237  b2 (follower) __transaction_state-0: hw 8 → 9
   5.432318  b3 copies 3 of invoices-0: leo 4, hw 3, epoch 0
   5.432318  b3 (follower) invoices-0: hw 2 → 3
   5.432363  b1 copies 3 of invoices-0: leo 4, hw 3, epoch 0
   5.432363  b1 (follower) invoices-0: hw 2 → 3
   5.432452  b3 hears that b1 is at 7 of __consumer_offsets-0 (knew 6)
   5.432621  b3 hears that b2 is at 7 of __consumer_offsets-0 (knew 6)
   5.432621  b3 (leader) __consumer_offsets-0: hw 6 → 7
   5.432621  group billing has committed 1 of orders-0
   5.432679  b2 hears that b3 is at 4 of invoices-0 (knew 3)
   5.432752  b2 hears that b1 is at 4 of invoices-0 (knew 3)
   5.432752  b2 (leader) invoices-0: hw 3 → 4
   5.433041  b3 appends 9 of __transaction_state-0: leo 10, hw 9, epoch 0
   5.433244  b1 copies 9 of __transaction_state-0: leo 10, hw 9, epoch 0
   5.433244  b1 (follower) __consumer_offsets-0: hw 6 → 7
   5.433330  b2 copies 9 of __transaction_state-0: leo 10, hw 9, epoch 0
   5.433330  b2 (follower) __consumer_offsets-0: hw 6 → 7
   5.433545  b3 hears that b1 is at 10 of __transaction_state-0 (knew 9)
   5.433714  b3 hears that b2 is at 10 of __transaction_state-0 (knew 9)
   5.433714  b3 (leader) __transaction_state-0: hw 9 → 10
   5.433714  b3 records transaction billing-1: CompleteCommit, epoch 3
   5.433714    -- The invoice is in the log twice, but only one copy counts.
   5.453714    -- The invoice and the offset each have a commit marker.
