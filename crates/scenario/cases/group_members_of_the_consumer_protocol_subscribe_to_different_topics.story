# One member reads two topics, and another joins for one of them. Then the first drops that topic, and at last unsubscribes.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=1
topic orders assignment=1
topic refunds assignment=1
consumer a group.id=billing group.protocol=consumer enable.auto.commit=false
consumer b group.id=billing group.protocol=consumer enable.auto.commit=false
subscribe orders refunds by=a
run until a assigned=orders-0,refunds-0
subscribe refunds by=b
run until b assigned=refunds-0
settle
expect a assigned=orders-0 epoch=3
subscribe orders by=a
run until billing epoch=4
run until b epoch=4
settle
expect a assigned=orders-0 epoch=4
unsubscribe by=a
run until b epoch=5
settle
expect billing members=1 state=Stable
expect billing.orders-0 owner=none
expect a assigned=none epoch=-1
groups describe billing show=members verbose=true
