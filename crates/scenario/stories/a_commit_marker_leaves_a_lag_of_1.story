# A transaction's marker takes an offset. An application that commits "last record + 1" stays one behind for ever; one that commits its position does not.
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
say start "The shop writes its orders in transactions." "app reads them for the group billing. Like many frameworks, it commits (saves) the offset of the last record it has processed, plus 1."
focus orders-0 shop app
run 20ms
transaction begin shop
produce orders o{n} count=3 first=1 from=shop
run until shop acknowledged=3
say written "Three records take offsets 0, 1 and 2." "Their transaction is still open. Now the shop commits it."
run 20ms
transaction commit shop
run until orders-0 hw=4
say marker "The commit takes an offset too." "Offset 3 is a marker: a record that tells readers how the transaction ended. The log now ends at 4."
expect orders-0 log=o1,o2,o3,commit
run until app.orders-0 position=4
say read "The application is given three records, and never the marker." "Its consumer steps over the marker to position 4. The last record that the application sees has offset 2, so it commits 3."
expect app received=3
run 20ms
commit orders-0 offset=3 by=app
run until app commit=ok
say stuck "The lag is 1, and nothing is left to read." "Lag is the log's end, 4, minus the saved offset, 3. It counts offsets, and this one is the marker."
expect billing.orders-0 saved=3 lag=1
groups describe billing
run 20ms
transaction begin shop
produce orders o4 from=shop
transaction commit shop
run until app.orders-0 position=6
commit orders-0 offset=5 by=app
run until app commit=ok
say again "One more transaction, and the lag is 1 again." "The log always ends in a marker. No record is late or lost."
expect billing.orders-0 saved=5 lag=1
run 20ms
commit by=app
run until app commit=ok
say position "Committing the position brings the lag to 0." "The position, 6, is past the marker. Auto-commit, commitSync() without arguments and records.nextOffsets() all use it."
expect billing.orders-0 saved=6 lag=0
run 20ms
