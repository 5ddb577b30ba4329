# The background thread drops the partitions of a fenced member and joins again. Only the new assignment waits for poll().
# Source: AbstractMembershipManager.transitionToFenced, maybeReconcile.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0
topic __consumer_offsets assignment=1
topic orders assignment=1
consumer a group.id=billing group.protocol=consumer enable.auto.commit=false
subscribe orders by=a
settle
stop-polling a
pause a
run until billing members=0
resume a
run 5s
expect billing members=1 epoch=4
expect a assigned=none epoch=4
resume-polling a
settle
expect a assigned=orders-0
