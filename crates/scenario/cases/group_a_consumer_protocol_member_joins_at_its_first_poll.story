# Source: AbstractMembershipManager.onSubscriptionUpdated, onConsumerPoll.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0
topic __consumer_offsets assignment=1
topic orders assignment=1
consumer a group.id=billing group.protocol=consumer
stop-polling a
subscribe orders by=a
run 10s
expect billing state=none
resume-polling a
settle
expect a assigned=orders-0
