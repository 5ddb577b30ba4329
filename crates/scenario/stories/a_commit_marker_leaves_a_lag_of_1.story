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
   0.025673  shop sends 3 records of orders-0 to b1
   0.026436  b2 appends 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.026725  b3 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.026770  b1 copies 1 of __transaction_state-0: leo 2, hw 1, epoch 0
   0.027086  b2 hears that b3 is at 2 of __transaction_state-0 (knew 1)
   0.027159  b2 hears that b1 is at 2 of __transaction_state-0 (knew 1)
   0.027159  b2 (leader) __transaction_state-0: hw 1 → 2
   0.027159  b2 records transaction shop-1: Ongoing, epoch 0
   0.027493  b1 appends 0..2 of orders-0: leo 3, hw 0, epoch 0
   0.027696  b3 copies 0..2 of orders-0: leo 3, hw 0, epoch 0
   0.027827  b2 copies 0..2 of orders-0: leo 3, hw 0, epoch 0
   0.027949  b1 hears that b3 is at 3 of orders-0 (knew 0)
   0.028245  b1 hears that b2 is at 3 of orders-0 (knew 0)
   0.028245  b1 (leader) orders-0: hw 0 → 3
   0.028245  b1 answers the produce of shop to orders-0: NONE
   0.028544  shop is told: 3 records acknowledged, from 0 of orders-0
   0.028544    -- Records o1 to o3 are written at offsets 0, 1 and 2.
   0.048544  > transaction commit shop
   0.048815  b2 appends 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.049104  b3 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.049104  b3 (follower) __transaction_state-0: hw 1 → 2
   0.049149  b1 copies 2 of __transaction_state-0: leo 3, hw 2, epoch 0
   0.049149  b1 (follower) __transaction_state-0: hw 1 → 2
   0.049465  b2 hears that b3 is at 3 of __transaction_state-0 (knew 2)
   0.049538  b2 hears that b1 is at 3 of __transaction_state-0 (knew 2)
   0.049538  b2 (leader) __transaction_state-0: hw 2 → 3
   0.049538  b2 records transaction shop-1: PrepareCommit, epoch 1
   0.049755  shop commitTransaction(): ok
   0.049956  b1 appends 3 of orders-0: leo 4, hw 3, epoch 0
   0.049956  3 of orders-0 is a marker: commit
   0.050159  b3 copies 3 of orders-0: leo 4, hw 3, epoch 0
   0.050159  b3 (follower) orders-0: hw 0 → 3
   0.050290  b2 copies 3 of orders-0: leo 4, hw 3, epoch 0
   0.050290  b2 (follower) orders-0: hw 0 → 3
   0.050412  b1 hears that b3 is at 4 of orders-0 (knew 3)
   0.050708  b1 hears that b2 is at 4 of orders-0 (knew 3)
   0.050708  b1 (leader) orders-0: hw 3 → 4
   0.050708    -- The commit takes up an offset too.
   0.050982  app reads orders-0 from 0, position 4
   0.050982    -- The application receives three records, but never the marker.
   0.051042  b2 appends 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.051331  b3 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.051331  b3 (follower) __transaction_state-0: hw 2 → 3
   0.051376  b1 copies 3 of __transaction_state-0: leo 4, hw 3, epoch 0
   0.051376  b1 (follower) __transaction_state-0: hw 2 → 3
   0.051692  b2 hears that b3 is at 4 of __transaction_state-0 (knew 3)
   0.051765  b2 hears that b1 is at 4 of __transaction_state-0 (knew 3)
   0.051765  b2 (leader) __transaction_state-0: hw 3 → 4
   0.051765  b2 records transaction shop-1: CompleteCommit, epoch 1
   0.070982  > commit orders-0 offset=3 by=app
   0.071328  b3 appends 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   0.071531  b1 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   0.071617  b2 copies 5 of __consumer_offsets-0: leo 6, hw 5, epoch 0
   0.071832  b3 hears that b1 is at 6 of __consumer_offsets-0 (knew 5)
   0.072001  b3 hears that b2 is at 6 of __consumer_offsets-0 (knew 5)
   0.072001  b3 (leader) __consumer_offsets-0: hw 5 → 6
   0.072001  group billing has committed 3 of orders-0
   0.072278    -- The lag is 1, but there is nothing left to read.
   0.072278  > groups describe billing

GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID            HOST            CLIENT-ID
billing         orders          0          3               4               1               jZP2AfVBiG67u8uSDWQoTA /127.0.0.1      app
   0.092278  > transaction begin shop
   0.092278  shop beginTransaction(): ok
   0.092278  > produce orders o4 from=shop
   0.092278  > transaction commit shop
   0.092278  shop sends 1 record of orders-0 to b1
   0.093041  b2 appends 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.093330  b3 copies 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.093330  b3 (follower) __transaction_state-0: hw 3 → 4
   0.093375  b1 copies 4 of __transaction_state-0: leo 5, hw 4, epoch 0
   0.093375  b1 (follower) __transaction_state-0: hw 3 → 4
   0.093691  b2 hears that b3 is at 5 of __transaction_state-0 (knew 4)
   0.093764  b2 hears that b1 is at 5 of __transaction_state-0 (knew 4)
   0.093764  b2 (leader) __transaction_state-0: hw 4 → 5
   0.093764  b2 records transaction shop-1: Ongoing, epoch 1
   0.094098  b1 appends 4 of orders-0: leo 5, hw 4, epoch 0
   0.094301  b3 copies 4 of orders-0: leo 5, hw 4, epoch 0
   0.094301  b3 (follower) orders-0: hw 3 → 4
   0.094432  b2 copies 4 of orders-0: leo 5, hw 4, epoch 0
   0.094432  b2 (follower) orders-0: hw 3 → 4
   0.094554  b1 hears that b3 is at 5 of orders-0 (knew 4)
   0.094850  b1 hears that b2 is at 5 of orders-0 (knew 4)
   0.094850  b1 (leader) orders-0: hw 4 → 5
   0.094850  b1 answers the produce of shop to orders-0: NONE
   0.095149  shop is told: 1 record acknowledged, from 4 of orders-0
   0.095420  b2 appends 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.095709  b3 copies 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.095709  b3 (follower) __transaction_state-0: hw 4 → 5
   0.095754  b1 copies 5 of __transaction_state-0: leo 6, hw 5, epoch 0
   0.095754  b1 (follower) __transaction_state-0: hw 4 → 5
   0.096070  b2 hears that b3 is at 6 of __transaction_state-0 (knew 5)
   0.096143  b2 hears that b1 is at 6 of __transaction_state-0 (knew 5)
   0.096143  b2 (leader) __transaction_state-0: hw 5 → 6
   0.096143  b2 records transaction shop-1: PrepareCommit, epoch 2
   0.096360  shop commitTransaction(): ok
   0.096561  b1 appends 5 of orders-0: leo 6, hw 5, epoch 0
   0.096561  5 of orders-0 is a marker: commit
   0.096764  b3 copies 5 of orders-0: leo 6, hw 5, epoch 0
   0.096764  b3 (follower) orders-0: hw 4 → 5
   0.096895  b2 copies 5 of orders-0: leo 6, hw 5, epoch 0
   0.096895  b2 (follower) orders-0: hw 4 → 5
   0.097017  b1 hears that b3 is at 6 of orders-0 (knew 5)
   0.097313  b1 hears that b2 is at 6 of orders-0 (knew 5)
   0.097313  b1 (leader) orders-0: hw 5 → 6
   0.097587  app reads orders-0 from 4, position 6
   0.097587  > commit orders-0 offset=5 by=app
   0.097647  b2 appends 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   0.097933  b3 appends 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   0.097936  b3 copies 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   0.097936  b3 (follower) __transaction_state-0: hw 5 → 6
   0.097981  b1 copies 6 of __transaction_state-0: leo 7, hw 6, epoch 0
   0.097981  b1 (follower) __transaction_state-0: hw 5 → 6
   0.098136  b1 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   0.098136  b1 (follower) __consumer_offsets-0: hw 5 → 6
   0.098222  b2 copies 6 of __consumer_offsets-0: leo 7, hw 6, epoch 0
   0.098222  b2 (follower) __consumer_offsets-0: hw 5 → 6
   0.098297  b2 hears that b3 is at 7 of __transaction_state-0 (knew 6)
   0.098370  b2 hears that b1 is at 7 of __transaction_state-0 (knew 6)
   0.098370  b2 (leader) __transaction_state-0: hw 6 → 7
   0.098370  b2 records transaction shop-1: CompleteCommit, epoch 2
   0.098437  b3 hears that b1 is at 7 of __consumer_offsets-0 (knew 6)
   0.098606  b3 hears that b2 is at 7 of __consumer_offsets-0 (knew 6)
   0.098606  b3 (leader) __consumer_offsets-0: hw 6 → 7
   0.098606  group billing has committed 5 of orders-0
   0.098883    -- After another transaction, the lag is 1 again.
   0.118883  > commit by=app
   0.119229  b3 appends 7 of __consumer_offsets-0: leo 8, hw 7, epoch 0
   0.119432  b1 copies 7 of __consumer_offsets-0: leo 8, hw 7, epoch 0
   0.119432  b1 (follower) __consumer_offsets-0: hw 6 → 7
   0.119518  b2 copies 7 of __consumer_offsets-0: leo 8, hw 7, epoch 0
   0.119518  b2 (follower) __consumer_offsets-0: hw 6 → 7
   0.119733  b3 hears that b1 is at 8 of __consumer_offsets-0 (knew 7)
   0.119902  b3 hears that b2 is at 8 of __consumer_offsets-0 (knew 7)
   0.119902  b3 (leader) __consumer_offsets-0: hw 7 → 8
   0.119902  group billing has committed 6 of orders-0
   0.120179    -- Committing the position brings the lag to 0.
