# A transaction marker takes up an offset. An application that commits "last record + 1" always shows a lag of 1, but one that commits its position doesn't.
# Source: CompletedFetch.nextFetchedRecord; FetchCollector.fetchRecords; ConsumerRecords.nextOffsets; ConsumerGroupCommand; KIP-98, KIP-1094.
cluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1
topic __consumer_offsets assignment=3,1,2
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop transactional.id=shop-1
consumer app group.id=billing group.protocol=consumer enable.auto.commit=false auto.offset.reset=earliest isolation.level=read_committed
subscribe orders by=app
run until app.orders-0 position=0 max=30s
settle
begin
say start "The shop is about to write its orders in a transaction." "The app consumer reads them for the billing group. Like many frameworks, it commits (saves) the offset of the last record it processed, plus 1."
focus orders-0 shop app
run 20ms
transaction begin shop
produce orders o{n} count=3 first=1 from=shop
run until shop acknowledged=3
say written "Records o1 to o3 are written at offsets 0, 1 and 2." "Their transaction is still open, so app hasn't read any of them. The shop is about to commit the transaction."
run 20ms
transaction commit shop
run until orders-0 hw=4
say marker "The commit takes up an offset too." "Offset 3 holds a marker, which records how the transaction ended. The three orders and the marker are still on their way to app, so its lag is 4."
expect orders-0 log=o1,o2,o3,commit
run until app.orders-0 position=4
say read "The application receives three records, but never the marker." "Its consumer skips the marker and moves to position 4. But the last record the application saw was o3, at offset 2, so the application will commit offset 3."
focus orders-0 app
show for 10ms
expect app received=3
run 20ms
commit orders-0 offset=3 by=app
run until app commit=ok
say stuck "The lag is 1, but there is nothing left to read." "Lag is the log end offset (4) minus the group's saved offset (3). It counts offsets rather than records, and the remaining offset is the marker."
expect billing.orders-0 saved=3 lag=1
groups describe billing
run 20ms
transaction begin shop
produce orders o4 from=shop
transaction commit shop
run until app.orders-0 position=6
commit orders-0 offset=5 by=app
run until app commit=ok
say again "After another transaction, the lag is 1 again." "That's because the log always ends with a marker. No record is delayed or lost."
expect billing.orders-0 saved=5 lag=1
run 20ms
commit by=app
run until app commit=ok
say position "Committing the position brings the lag to 0." "The position, 6, is past the marker. Auto-commit, commitSync() with no arguments and records.nextOffsets() all use the position."
expect billing.orders-0 saved=6 lag=0
run 20ms
---
   0.000000    -- The shop is about to write its orders in a transaction.
   0.020000  > transaction begin shop
   0.020000  shop beginTransaction(): ok
   0.020000  > produce orders o{n} count=3 first=1 from=shop
   0.025488  shop sends 3 records of orders-0 to b1
   0.026251  b2 appends 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.026540  b3 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.026585  b1 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.026901  b2 hears that b3 is at 2 of __transaction_state-0 (knew 1)
   0.026974  b2 hears that b1 is at 2 of __transaction_state-0 (knew 1)
   0.026974  b2 (leader) __transaction_state-0: hw 1 → 2
   0.026974  b2 records transaction shop-1: Ongoing, epoch 0
   0.027308  b1 appends 0..2 of orders-0: leo 3, hw 0, epoch 0
   0.027511  b3 copies 0..2 of orders-0: leo 3, hw 0, epoch 0
   0.027642  b2 copies 0..2 of orders-0: leo 3, hw 0, epoch 0
   0.027764  b1 hears that b3 is at 3 of orders-0 (knew 0)
   0.028060  b1 hears that b2 is at 3 of orders-0 (knew 0)
   0.028060  b1 (leader) orders-0: hw 0 → 3
   0.028060  b1 answers the produce of shop to orders-0: NONE
   0.028359  shop is told: 3 records acknowledged, from 0 of orders-0
   0.028359    -- Records o1 to o3 are written at offsets 0, 1 and 2.
   0.048359  > transaction commit shop
   0.048630  b2 appends 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.048919  b3 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.048919  b3 (follower) __transaction_state-0: hw 1 → 2
   0.048964  b1 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.048964  b1 (follower) __transaction_state-0: hw 1 → 2
   0.049280  b2 hears that b3 is at 3 of __transaction_state-0 (knew 2)
   0.049353  b2 hears that b1 is at 3 of __transaction_state-0 (knew 2)
   0.049353  b2 (leader) __transaction_state-0: hw 2 → 3
   0.049353  b2 records transaction shop-1: PrepareCommit, epoch 1
   0.049570  shop commitTransaction(): ok
   0.049771  b1 appends 3 of orders-0: leo 4, hw 3, epoch 0
   0.049771  3 of orders-0 is a marker: commit
   0.049974  b3 copies 3 of orders-0: leo 4, hw 3, epoch 0
   0.049974  b3 (follower) orders-0: hw 0 → 3
   0.050105  b2 copies 3 of orders-0: leo 4, hw 3, epoch 0
   0.050105  b2 (follower) orders-0: hw 0 → 3
   0.050227  b1 hears that b3 is at 4 of orders-0 (knew 3)
   0.050523  b1 hears that b2 is at 4 of orders-0 (knew 3)
   0.050523  b1 (leader) orders-0: hw 3 → 4
   0.050523    -- The commit takes up an offset too.
   0.050797  app reads orders-0 from 0, position 4
   0.050797    -- The application receives three records, but never the marker.
   0.050857  b2 appends 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.051146  b3 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.051146  b3 (follower) __transaction_state-0: hw 2 → 3
   0.051191  b1 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.051191  b1 (follower) __transaction_state-0: hw 2 → 3
   0.051507  b2 hears that b3 is at 4 of __transaction_state-0 (knew 3)
   0.051580  b2 hears that b1 is at 4 of __transaction_state-0 (knew 3)
   0.051580  b2 (leader) __transaction_state-0: hw 3 → 4
   0.051580  b2 records transaction shop-1: CompleteCommit, epoch 1
   0.070797  > commit orders-0 offset=3 by=app
   0.071143  b3 appends 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   0.071346  b1 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   0.071432  b2 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   0.071647  b3 hears that b1 is at 6 of __consumer_offsets-0 (knew 5)
   0.071816  b3 hears that b2 is at 6 of __consumer_offsets-0 (knew 5)
   0.071816  b3 (leader) __consumer_offsets-0: hw 5 → 6
   0.071816  group billing has committed 3 of orders-0
   0.072093    -- The lag is 1, but there is nothing left to read.
   0.072093  > groups describe billing

GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID            HOST            CLIENT-ID
billing         orders          0          3               4               1               jZP2AfVBiG67u8uSDWQoTA /127.0.0.1      app
   0.092093  > transaction begin shop
   0.092093  shop beginTransaction(): ok
   0.092093  > produce orders o4 from=shop
   0.092093  > transaction commit shop
   0.092093  shop sends 1 record of orders-0 to b1
   0.092856  b2 appends 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.093145  b3 copies 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.093145  b3 (follower) __transaction_state-0: hw 3 → 4
   0.093190  b1 copies 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.093190  b1 (follower) __transaction_state-0: hw 3 → 4
   0.093506  b2 hears that b3 is at 5 of __transaction_state-0 (knew 4)
   0.093579  b2 hears that b1 is at 5 of __transaction_state-0 (knew 4)
   0.093579  b2 (leader) __transaction_state-0: hw 4 → 5
   0.093579  b2 records transaction shop-1: Ongoing, epoch 1
   0.093913  b1 appends 4 of orders-0: leo 5, hw 4, epoch 0
   0.094116  b3 copies 4 of orders-0: leo 5, hw 4, epoch 0
   0.094116  b3 (follower) orders-0: hw 3 → 4
   0.094247  b2 copies 4 of orders-0: leo 5, hw 4, epoch 0
   0.094247  b2 (follower) orders-0: hw 3 → 4
   0.094369  b1 hears that b3 is at 5 of orders-0 (knew 4)
   0.094665  b1 hears that b2 is at 5 of orders-0 (knew 4)
   0.094665  b1 (leader) orders-0: hw 4 → 5
   0.094665  b1 answers the produce of shop to orders-0: NONE
   0.094964  shop is told: 1 record acknowledged, from 4 of orders-0
   0.095235  b2 appends 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.095524  b3 copies 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.095524  b3 (follower) __transaction_state-0: hw 4 → 5
   0.095569  b1 copies 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.095569  b1 (follower) __transaction_state-0: hw 4 → 5
   0.095885  b2 hears that b3 is at 6 of __transaction_state-0 (knew 5)
   0.095958  b2 hears that b1 is at 6 of __transaction_state-0 (knew 5)
   0.095958  b2 (leader) __transaction_state-0: hw 5 → 6
   0.095958  b2 records transaction shop-1: PrepareCommit, epoch 2
   0.096175  shop commitTransaction(): ok
   0.096376  b1 appends 5 of orders-0: leo 6, hw 5, epoch 0
   0.096376  5 of orders-0 is a marker: commit
   0.096579  b3 copies 5 of orders-0: leo 6, hw 5, epoch 0
   0.096579  b3 (follower) orders-0: hw 4 → 5
   0.096710  b2 copies 5 of orders-0: leo 6, hw 5, epoch 0
   0.096710  b2 (follower) orders-0: hw 4 → 5
   0.096832  b1 hears that b3 is at 6 of orders-0 (knew 5)
   0.097128  b1 hears that b2 is at 6 of orders-0 (knew 5)
   0.097128  b1 (leader) orders-0: hw 5 → 6
   0.097402  app reads orders-0 from 4, position 6
   0.097402  > commit orders-0 offset=5 by=app
   0.097462  b2 appends 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   0.097748  b3 appends 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   0.097751  b3 copies 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   0.097751  b3 (follower) __transaction_state-0: hw 5 → 6
   0.097796  b1 copies 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   0.097796  b1 (follower) __transaction_state-0: hw 5 → 6
   0.097951  b1 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   0.097951  b1 (follower) __consumer_offsets-0: hw 5 → 6
   0.098037  b2 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   0.098037  b2 (follower) __consumer_offsets-0: hw 5 → 6
   0.098112  b2 hears that b3 is at 7 of __transaction_state-0 (knew 6)
   0.098185  b2 hears that b1 is at 7 of __transaction_state-0 (knew 6)
   0.098185  b2 (leader) __transaction_state-0: hw 6 → 7
   0.098185  b2 records transaction shop-1: CompleteCommit, epoch 2
   0.098252  b3 hears that b1 is at 7 of __consumer_offsets-0 (knew 6)
   0.098421  b3 hears that b2 is at 7 of __consumer_offsets-0 (knew 6)
   0.098421  b3 (leader) __consumer_offsets-0: hw 6 → 7
   0.098421  group billing has committed 5 of orders-0
   0.098698    -- After another transaction, the lag is 1 again.
   0.118698  > commit by=app
   0.119044  b3 appends 7 of __consumer_offsets-0: leo 8, hw 7, epoch 0
   0.119247  b1 copies 7 of __consumer_offsets-0: leo 8, hw 7, epoch 0
   0.119247  b1 (follower) __consumer_offsets-0: hw 6 → 7
   0.119333  b2 copies 7 of __consumer_offsets-0: leo 8, hw 7, epoch 0
   0.119333  b2 (follower) __consumer_offsets-0: hw 6 → 7
   0.119548  b3 hears that b1 is at 8 of __consumer_offsets-0 (knew 7)
   0.119717  b3 hears that b2 is at 8 of __consumer_offsets-0 (knew 7)
   0.119717  b3 (leader) __consumer_offsets-0: hw 7 → 8
   0.119717  group billing has committed 6 of orders-0
   0.119994    -- Committing the position brings the lag to 0.
