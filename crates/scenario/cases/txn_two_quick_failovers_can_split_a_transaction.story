# A new coordinator acts on a decision that is not replicated yet. If it fails too, the third decides otherwise.
# Source: TransactionStateManager.loadTransactionMetadata reads to the log end, not to the high watermark.
cluster brokers=5 transaction.state.log.num.partitions=1
topic __transaction_state assignment=1,2,3
topic t assignment=4/5
producer p transactional.id=pay transaction.timeout.ms=40000
transaction begin p
produce t a partition=0 from=p
produce t b partition=1 from=p
settle
cut b1-b3
cut b2-b3
cut b2-b5
transaction commit p
run until b2.__transaction_state-0 leo=4
crash p b1
run until t-0 log=a,commit max=20s
crash b2
run until t-1 log=b,abort max=60s
expect t-0 read-committed=a
