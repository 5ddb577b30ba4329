# A commit is final although one partition is offline. Its readers wait, and so does the next transaction.
# Source: TransactionMarkerChannelManager; ReplicaManager.handleProduceAppend.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1/3
producer p transactional.id=pay retries=1
transaction begin p
produce t a partition=0 from=p
produce t b partition=1 from=p
settle
stop b1
settle
transaction commit p
settle
expect p exception=none transaction-state=PrepareCommit transaction-partitions=t-0
expect t-1 read-committed=b
transaction begin p
produce t c partition=1 from=p
settle
expect p error=CONCURRENT_TRANSACTIONS transaction=abortable-error
start b1
settle
expect t-0 read-committed=a
expect p transaction-state=CompleteCommit
