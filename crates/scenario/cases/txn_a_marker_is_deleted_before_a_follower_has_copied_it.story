# A follower has a transaction's record but not its marker, and both are deleted on the leader. The follower is then elected
# uncleanly, and holds a transaction that no coordinator will end.
# Source: UnifiedLog.maybeIncrementLogStartOffset; ProducerStateManager.firstUnstableOffset.
cluster brokers=3 transaction.state.log.num.partitions=1
topic __transaction_state assignment=3
topic t assignment=1,2
producer p transactional.id=pay
transaction begin p
produce t a from=p
settle
stop b2
run until b2 state=down
transaction commit p
settle
request delete-records b1 t-0 before=2
run until answer error=NONE
stop b1
start b2
settle
elect unclean t-0
run 90s
expect p transaction-state=CompleteCommit
expect t-0 leader=2 log=a hw=1 last-stable-offset=0
