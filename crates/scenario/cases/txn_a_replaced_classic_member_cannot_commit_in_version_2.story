# The group fences a former member's offsets, although its producer's transactional.id is its own. The record is copied once.
# Source: OffsetMetadataManager.validateTransactionalOffsetCommit; TxnOffsetCommitHandler; KIP-447.
cluster brokers=3 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 transaction.version=2
topic in assignment=1,2,3
topic out assignment=2,3,1
produce in k
producer p transactional.id=p
producer q transactional.id=q
consumer a group.id=g group.protocol=classic enable.auto.commit=false auto.offset.reset=earliest
consumer b group.id=g group.protocol=classic enable.auto.commit=false auto.offset.reset=earliest
subscribe in by=a
run until a received=1 max=30s
pause a
subscribe in by=b
run until b received=1 max=90s
transaction copy p of=a to=out
run 1s
expect p exception=CommitFailedException transaction=abortable-error
transaction abort p
transaction copy q of=b to=out
run 1s
expect g.in-0 saved=-1 pending=1
transaction commit q
run 1s
expect g.in-0 saved=1 pending=-1
expect out-0 read-committed=k
