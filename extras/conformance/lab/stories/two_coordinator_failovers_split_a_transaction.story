# A new coordinator acts on a commit that is not replicated yet. It fails too, and the third aborts the rest of the transaction.
# Source: TransactionStateManager.loadTransactionMetadata reads to the log end, not to the high watermark.
cluster brokers=4 transaction.state.log.num.partitions=1
topic __transaction_state assignment=1,2,3
topic t assignment=4/3
producer p transactional.id=pay transaction.timeout.ms=300000
run until p transaction=ready
transaction begin p
produce t a partition=0 from=p
produce t b partition=1 from=p
run until p acknowledged=2
hold b1-b3
hold b2-b3
transaction commit p
run 1s
crash p b1
run until t-0 last-stable-offset=2
crash b2
run until p coordinator=3 transaction-state=Ongoing
start p
run until t-1 last-stable-offset=2
expect t-0 log=a,commit,abort
expect t-1 log=b,abort
