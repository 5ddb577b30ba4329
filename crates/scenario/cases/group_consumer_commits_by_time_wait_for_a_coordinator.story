# One automatic commit waits in the queue, without a deadline, and no other is made meanwhile. close() does not wait for a commitAsync().
# Source: CommitRequestManager.maybeAutoCommitAsync, AutoCommitState.shouldAutoCommit, poll.
cluster brokers=2 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2
topic orders assignment=1
consumer auto group.id=billing group.protocol=consumer auto.offset.reset=earliest
consumer manual group.id=audit group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
subscribe orders by=auto
subscribe orders by=manual
settle
stop b2
run until b2 state=down
# The first automatic commit fails at the stopped coordinator. The next one, an interval later, is queued.
run 11s
request produce b1 orders-0 key=a
run until manual received=1
commit by=manual mode=async
run 2min
expect manual commit=waiting
close manual
run 1s
# A consumer that is still closing could not be started.
start manual
stop-polling auto
start b2
run 10s
expect billing.orders-0 saved=0
expect audit.orders-0 saved=-1
