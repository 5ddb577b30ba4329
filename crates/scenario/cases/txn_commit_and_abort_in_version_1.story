# Each transaction ends with a marker. Version 1 keeps the epoch, and sequences go on.
# Source: TransactionCoordinator.endTransaction; KIP-890.
cluster brokers=3 transaction.state.log.num.partitions=1 transaction.version=1
topic __transaction_state assignment=2,3,1 min.insync.replicas=2
topic t assignment=1,2,3 min.insync.replicas=2
producer p transactional.id=pay
consumer careful isolation.level=read_committed
consume t-0 by=careful
settle
expect p transaction=ready transaction-state=Empty producer-epoch=0 coordinator=2
transaction begin p
produce t a from=p
settle
expect p transaction-state=Ongoing transaction-partitions=t-0 acknowledged=1
expect t-0 hw=1 last-stable-offset=0
expect t-0@0 transaction=open
transaction commit p
transaction begin p
produce t b from=p
settle
transaction abort p
settle
expect p transaction=ready exception=none transaction-state=CompleteAbort producer-epoch=0 transaction-partitions=none
expect t-0 log=a,commit,b,abort read-committed=a last-stable-offset=4
expect t-0@1 producer-epoch=0
expect t-0@2 producer-epoch=0 sequence=1 transaction=aborted
expect careful.t-0 position=4
# Empty, then Ongoing, Prepare and Complete for each.
expect __transaction_state-0 leo=7
# A transaction without records takes no request.
transaction begin p
transaction commit p
settle
expect __transaction_state-0 leo=7
