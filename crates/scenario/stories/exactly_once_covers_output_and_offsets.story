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
   0.022105  b3 appends 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.022308  b1 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.022394  b2 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.022609  b3 hears that b1 is at 2 of __transaction_state-0 (knew 1)
   0.022778  b3 hears that b2 is at 2 of __transaction_state-0 (knew 1)
   0.022778  b3 (leader) __transaction_state-0: hw 1 → 2
   0.022778  b3 records transaction billing-1: Ongoing, epoch 0
   0.023002  b3 appends 2 of __consumer_offsets-0: leo 3, hw 2, epoch 0
   0.023205  b1 copies 2 of __consumer_offsets-0: leo 3, hw 2, epoch 0
   0.023205  b1 (follower) __transaction_state-0: hw 1 → 2
   0.023291  b2 copies 2 of __consumer_offsets-0: leo 3, hw 2, epoch 0
   0.023291  b2 (follower) __transaction_state-0: hw 1 → 2
   0.023506  b3 hears that b1 is at 3 of __consumer_offsets-0 (knew 2)
   0.023675  b3 hears that b2 is at 3 of __consumer_offsets-0 (knew 2)
   0.023675  b3 (leader) __consumer_offsets-0: hw 2 → 3
   0.024058  writer sendOffsetsToTransaction(): ok
   0.026161  writer sends 1 record of invoices-0 to b2
   0.026816  b3 appends 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.027019  b1 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.027019  b1 (follower) __consumer_offsets-0: hw 2 → 3
   0.027105  b2 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.027105  b2 (follower) __consumer_offsets-0: hw 2 → 3
   0.027320  b3 hears that b1 is at 3 of __transaction_state-0 (knew 2)
   0.027489  b3 hears that b2 is at 3 of __transaction_state-0 (knew 2)
   0.027489  b3 (leader) __transaction_state-0: hw 2 → 3
   0.027489  b3 records transaction billing-1: Ongoing, epoch 0
   0.027778  b2 appends 0 of invoices-0: leo 1, hw 0, epoch 0
   0.028067  b3 copies 0 of invoices-0: leo 1, hw 0, epoch 0
   0.028112  b1 copies 0 of invoices-0: leo 1, hw 0, epoch 0
   0.028428  b2 hears that b3 is at 1 of invoices-0 (knew 0)
   0.028501  b2 hears that b1 is at 1 of invoices-0 (knew 0)
   0.028501  b2 (leader) invoices-0: hw 0 → 1
   0.028501  b2 answers the produce of writer to invoices-0: NONE
   0.028718  writer is told: 1 record acknowledged, from 0 of invoices-0
   0.028718    -- The invoice is written, and offset 1 is pending.
   0.048718  > crash writer reader
   0.048718  writer crashes
   0.048718  reader crashes
   0.048718    -- The application crashes before it commits.
   0.527523  b1 (follower) __transaction_state-0: hw 2 → 3
   0.527778  b2 (follower) __transaction_state-0: hw 2 → 3
   0.528717  b3 (follower) invoices-0: hw 0 → 1
   0.528835  b1 (follower) invoices-0: hw 0 → 1
   0.548718  > start writer reader
   0.548718  writer starts
   0.548718  reader starts
   0.551480  b3 appends 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.551613  group billing: reader joined
   0.551613  group billing is PreparingRebalance in epoch 1
   0.551683  b1 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.551769  b2 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.551984  b3 hears that b1 is at 4 of __transaction_state-0 (knew 3)
   0.552153  b3 hears that b2 is at 4 of __transaction_state-0 (knew 3)
   0.552153  b3 (leader) __transaction_state-0: hw 3 → 4
   0.552153  b3 records transaction billing-1: PrepareAbort, epoch 1
   0.552433  b3 appends 3 of __consumer_offsets-0: leo 4, hw 3, epoch 0
   0.552433  3 of __consumer_offsets-0 is a marker: abort
   0.552514  b2 appends 1 of invoices-0: leo 2, hw 1, epoch 0
   0.552514  1 of invoices-0 is a marker: abort
   0.552636  b1 copies 3 of __consumer_offsets-0: leo 4, hw 3, epoch 0
   0.552636  b1 (follower) __transaction_state-0: hw 3 → 4
   0.552722  b2 copies 3 of __consumer_offsets-0: leo 4, hw 3, epoch 0
   0.552722  b2 (follower) __transaction_state-0: hw 3 → 4
   0.552803  b3 copies 1 of invoices-0: leo 2, hw 1, epoch 0
   0.552848  b1 copies 1 of invoices-0: leo 2, hw 1, epoch 0
   0.552937  b3 hears that b1 is at 4 of __consumer_offsets-0 (knew 3)
   0.553106  b3 hears that b2 is at 4 of __consumer_offsets-0 (knew 3)
   0.553106  b3 (leader) __consumer_offsets-0: hw 3 → 4
   0.553164  b2 hears that b3 is at 2 of invoices-0 (knew 1)
   0.553237  b2 hears that b1 is at 2 of invoices-0 (knew 1)
   0.553237  b2 (leader) invoices-0: hw 1 → 2
   0.553526  b3 appends 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.553729  b1 copies 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.553729  b1 (follower) __consumer_offsets-0: hw 3 → 4
   0.553815  b2 copies 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.553815  b2 (follower) __consumer_offsets-0: hw 3 → 4
   0.554030  b3 hears that b1 is at 5 of __transaction_state-0 (knew 4)
   0.554199  b3 hears that b2 is at 5 of __transaction_state-0 (knew 4)
   0.554199  b3 (leader) __transaction_state-0: hw 4 → 5
   0.554199  b3 records transaction billing-1: CompleteAbort, epoch 1
   0.653015  b3 appends 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.653218  b1 copies 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.653218  b1 (follower) __transaction_state-0: hw 4 → 5
   0.653304  b2 copies 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.653304  b2 (follower) __transaction_state-0: hw 4 → 5
   0.653519  b3 hears that b1 is at 6 of __transaction_state-0 (knew 5)
   0.653688  b3 hears that b2 is at 6 of __transaction_state-0 (knew 5)
   0.653688  b3 (leader) __transaction_state-0: hw 5 → 6
   0.653688  b3 records transaction billing-1: Empty, epoch 2
   0.654071  writer initTransactions(): ok
   0.654071    -- Restarting the application aborts the old transaction.
   1.053453  b3 (follower) invoices-0: hw 1 → 2
   1.053571  b1 (follower) invoices-0: hw 1 → 2
   1.153722  b1 (follower) __transaction_state-0: hw 5 → 6
   1.153977  b2 (follower) __transaction_state-0: hw 5 → 6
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
   5.425140  b3 appends 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   5.425343  b1 copies 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   5.425343  b1 (follower) __consumer_offsets-0: hw 4 → 5
   5.425429  b2 copies 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   5.425429  b2 (follower) __consumer_offsets-0: hw 4 → 5
   5.425644  b3 hears that b1 is at 7 of __transaction_state-0 (knew 6)
   5.425813  b3 hears that b2 is at 7 of __transaction_state-0 (knew 6)
   5.425813  b3 (leader) __transaction_state-0: hw 6 → 7
   5.425813  b3 records transaction billing-1: Ongoing, epoch 2
   5.426037  b3 appends 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   5.426240  b1 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   5.426240  b1 (follower) __transaction_state-0: hw 6 → 7
   5.426326  b2 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   5.426326  b2 (follower) __transaction_state-0: hw 6 → 7
   5.426541  b3 hears that b1 is at 6 of __consumer_offsets-0 (knew 5)
   5.426710  b3 hears that b2 is at 6 of __consumer_offsets-0 (knew 5)
   5.426710  b3 (leader) __consumer_offsets-0: hw 5 → 6
   5.427093  writer sendOffsetsToTransaction(): ok
   5.427581  writer sends 1 record of invoices-0 to b2
   5.428236  b3 appends 7 of __transaction_state-0: leo 8, hw 7, epoch 0
   5.428439  b1 copies 7 of __transaction_state-0: leo 8, hw 7, epoch 0
   5.428439  b1 (follower) __consumer_offsets-0: hw 5 → 6
   5.428525  b2 copies 7 of __transaction_state-0: leo 8, hw 7, epoch 0
   5.428525  b2 (follower) __consumer_offsets-0: hw 5 → 6
   5.428740  b3 hears that b1 is at 8 of __transaction_state-0 (knew 7)
   5.428909  b3 hears that b2 is at 8 of __transaction_state-0 (knew 7)
   5.428909  b3 (leader) __transaction_state-0: hw 7 → 8
   5.428909  b3 records transaction billing-1: Ongoing, epoch 2
   5.429198  b2 appends 2 of invoices-0: leo 3, hw 2, epoch 0
   5.429487  b3 copies 2 of invoices-0: leo 3, hw 2, epoch 0
   5.429532  b1 copies 2 of invoices-0: leo 3, hw 2, epoch 0
   5.429848  b2 hears that b3 is at 3 of invoices-0 (knew 2)
   5.429921  b2 hears that b1 is at 3 of invoices-0 (knew 2)
   5.429921  b2 (leader) invoices-0: hw 2 → 3
   5.429921  b2 answers the produce of writer to invoices-0: NONE
   5.430138  writer is told: 1 record acknowledged, from 2 of invoices-0
   5.430617  b3 appends 8 of __transaction_state-0: leo 9, hw 8, epoch 0
   5.430820  b1 copies 8 of __transaction_state-0: leo 9, hw 8, epoch 0
   5.430820  b1 (follower) __transaction_state-0: hw 7 → 8
   5.430906  b2 copies 8 of __transaction_state-0: leo 9, hw 8, epoch 0
   5.430906  b2 (follower) __transaction_state-0: hw 7 → 8
   5.431121  b3 hears that b1 is at 9 of __transaction_state-0 (knew 8)
   5.431290  b3 hears that b2 is at 9 of __transaction_state-0 (knew 8)
   5.431290  b3 (leader) __transaction_state-0: hw 8 → 9
   5.431290  b3 records transaction billing-1: PrepareCommit, epoch 3
   5.431570  b3 appends 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   5.431570  6 of __consumer_offsets-0 is a marker: commit
   5.431651  b2 appends 3 of invoices-0: leo 4, hw 3, epoch 0
   5.431651  3 of invoices-0 is a marker: commit
   5.431673  writer commitTransaction(): ok
   5.431773  b1 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   5.431773  b1 (follower) __transaction_state-0: hw 8 → 9
   5.431859  b2 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   5.431859  b2 (follower) __transaction_state-0: hw 8 → 9
   5.431940  b3 copies 3 of invoices-0: leo 4, hw 3, epoch 0
   5.431940  b3 (follower) invoices-0: hw 2 → 3
   5.431985  b1 copies 3 of invoices-0: leo 4, hw 3, epoch 0
   5.431985  b1 (follower) invoices-0: hw 2 → 3
   5.432074  b3 hears that b1 is at 7 of __consumer_offsets-0 (knew 6)
   5.432243  b3 hears that b2 is at 7 of __consumer_offsets-0 (knew 6)
   5.432243  b3 (leader) __consumer_offsets-0: hw 6 → 7
   5.432243  group billing has committed 1 of orders-0
   5.432301  b2 hears that b3 is at 4 of invoices-0 (knew 3)
   5.432374  b2 hears that b1 is at 4 of invoices-0 (knew 3)
   5.432374  b2 (leader) invoices-0: hw 3 → 4
   5.432663  b3 appends 9 of __transaction_state-0: leo 10, hw 9, epoch 0
   5.432866  b1 copies 9 of __transaction_state-0: leo 10, hw 9, epoch 0
   5.432866  b1 (follower) __consumer_offsets-0: hw 6 → 7
   5.432952  b2 copies 9 of __transaction_state-0: leo 10, hw 9, epoch 0
   5.432952  b2 (follower) __consumer_offsets-0: hw 6 → 7
   5.433167  b3 hears that b1 is at 10 of __transaction_state-0 (knew 9)
   5.433336  b3 hears that b2 is at 10 of __transaction_state-0 (knew 9)
   5.433336  b3 (leader) __transaction_state-0: hw 9 → 10
   5.433336  b3 records transaction billing-1: CompleteCommit, epoch 3
   5.433336    -- The invoice is in the log twice, but only one copy counts.
   5.453336    -- The invoice and the offset each have a commit marker.
