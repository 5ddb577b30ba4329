# Halfway through a rolling upgrade, the classic member copies a record exactly once. The tool shows who is upgraded.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000 transaction.state.log.num.partitions=1
topic __consumer_offsets assignment=1
topic __transaction_state assignment=1
topic orders assignment=1/1
topic invoices assignment=1
request produce b1 orders-0 key=a
consumer old group.id=billing auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false
consumer new group.id=billing group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false
producer writer transactional.id=writer-1
subscribe orders by=old
run until old received=1
subscribe orders by=new
run until new assigned=orders-1
settle
expect billing protocol=consumer state=Stable members=2 epoch=2
groups describe billing show=members verbose=true
expect printed-line "GROUP           CONSUMER-ID                              HOST            CLIENT-ID       #PARTITIONS     CURRENT-EPOCH   CURRENT-ASSIGNMENT   TARGET-EPOCH    TARGET-ASSIGNMENT    UPGRADED"
transaction copy writer of=old to=invoices
transaction commit writer
run until billing.orders-0 saved=1
settle
expect writer exception=none transaction-state=CompleteCommit
expect invoices-0 log=a,commit
groups describe billing verbose=true
