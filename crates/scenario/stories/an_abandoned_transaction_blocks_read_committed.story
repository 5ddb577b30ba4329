# A producer dies in a transaction. read_committed consumers wait, also for other producers' records, until the coordinator aborts it.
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
say start "Two producers share a partition. One uses transactions." "app reads with isolation.level=read_committed: it is given a record only when every transaction up to it is decided."
focus orders-0 pay app
run 20ms
transaction begin pay
produce orders p1 from=pay
run until pay acknowledged=1
say open "pay has a transaction open at offset 1." "That is now the last stable offset, where read_committed stops. Broker 2, the transaction's coordinator, has noted the partition and the time."
expect orders-0 hw=2 last-stable-offset=1
expect pay coordinator=2 transaction-state=Ongoing
run 20ms
crash pay
produce orders o{n} count=2 first=2 from=shop
run until shop acknowledged=3
say blocked "pay has crashed, and the shop's records wait behind it." "o2 and o3 are on every replica and in no transaction. But a log is read in order, and offset 1 is undecided."
expect orders-0 hw=4 last-stable-offset=1
expect app.orders-0 position=1
run 2s
say waiting "A lost connection does not end a transaction." "The coordinator waits for transaction.timeout.ms: 15 s here, 60 s by default. Starting pay again would end it sooner."
kafka-transactions describe pay-1
run until pay transaction-state=PrepareAbort max=30s
say timed-out "The time is over, and the coordinator aborts." "It checks every 10 s. It has replicated its decision in __transaction_state, and now sends the partition a marker."
expect time at=15s..26s
run until app.orders-0 position=5
say freed "The marker is replicated, and app goes on." "It is given o2 and o3. p1 stays in the log, and the consumer leaves it out."
expect orders-0 log=o1,p1,o2,o3,abort read-committed=o1,o2,o3 last-stable-offset=5
expect app received=3
run 20ms
