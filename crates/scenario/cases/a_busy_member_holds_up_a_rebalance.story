# In each protocol a member is busy and does not poll when a second joins. The rebalance waits, and ends when the first polls again.
# Source: the values of the expect lines were observed on Kafka 4.3.1.
# Kafka (two runs): while a rebalance waits, the busy member is still shown as owner of both partitions, in both protocols.
# For the classic group the tool prints two rows. For the other, c has #PARTITIONS 2 and CURRENT-ASSIGNMENT orders:0,1.
cluster brokers=1 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 group.consumer.min.heartbeat.interval.ms=1000 group.consumer.heartbeat.interval.ms=1000
topic __consumer_offsets assignment=1
run 2s
expect __consumer_offsets-0 leader=1 isr=1 replicas=1
topic orders assignment=1/1
run 2s
expect orders-0 leader=1 isr=1 replicas=1
expect b1.orders-0 epochs=0@0
expect orders-1 leader=1 isr=1 replicas=1
expect b1.orders-1 epochs=0@0
consumer a group.id=old heartbeat.interval.ms=1000 enable.auto.commit=false
consumer b group.id=old heartbeat.interval.ms=1000 enable.auto.commit=false
consumer c group.id=new group.protocol=consumer enable.auto.commit=false
consumer d group.id=new group.protocol=consumer enable.auto.commit=false
subscribe orders by=a
subscribe orders by=c
run until a assigned=orders-0,orders-1
run 2s
expect a assigned=orders-0,orders-1 epoch=1
expect c assigned=orders-0,orders-1 epoch=2
expect new coordinator=1 epoch=2 members=1 protocol=consumer state=Stable
expect new.orders-0 owner=c saved=-1
expect new.orders-1 owner=c saved=-1
expect old coordinator=1 members=1 protocol=classic state=Stable
expect old.orders-0 owner=a saved=-1
expect old.orders-1 owner=a saved=-1
run until c assigned=orders-0,orders-1
run 2s
expect new.orders-0 owner=c saved=-1
expect new.orders-1 owner=c saved=-1
expect old.orders-0 owner=a saved=-1
expect old.orders-1 owner=a saved=-1
stop-polling a
stop-polling c
subscribe orders by=b
subscribe orders by=d
run 4s
run 2s
expect b epoch=-1
expect d epoch=3
expect new epoch=3 members=2 state=Reconciling
expect new.orders-0 owner=c saved=-1
expect new.orders-1 owner=c saved=-1
expect old members=2 state=PreparingRebalance
expect old.orders-0 owner=a saved=-1
expect old.orders-1 owner=a saved=-1
groups describe old show=state
expect printed-line "Warning: Consumer group 'old' is rebalancing."
groups describe old
expect printed-line "Warning: Consumer group 'old' is rebalancing."
groups describe new show=members verbose=true
expect printed-line "Warning: Consumer group 'new' is rebalancing."
groups describe new show=state verbose=true
expect printed-line "Warning: Consumer group 'new' is rebalancing."
resume-polling a
resume-polling c
run until b assigned=orders-1
run 2s
expect a assigned=orders-0 epoch=2
expect b assigned=orders-1 epoch=2
expect c assigned=orders-0 epoch=3
expect d assigned=orders-1
expect new state=Stable
expect new.orders-0 owner=c saved=-1
expect new.orders-1 owner=d
expect old state=Stable
expect old.orders-0 owner=a saved=-1
expect old.orders-1 owner=b
run until d assigned=orders-1
run 2s
expect new.orders-0 owner=c saved=-1
expect new.orders-1 owner=d saved=-1
expect old.orders-0 owner=a saved=-1
expect old.orders-1 owner=b saved=-1
run 2s
expect __consumer_offsets-0 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none
expect orders-0 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none last-stable-offset=0
expect b1.orders-0 leo=0 hw=0 epochs=0@0
expect orders-1 leader=1 epoch=0 partition-epoch=0 isr=1 elr=none replicas=1 adding=none removing=none last-stable-offset=0
expect b1.orders-1 leo=0 hw=0 epochs=0@0
expect a assigned=orders-0 commit=none epoch=2 error=none received=0
expect a.orders-0 position=0
expect b assigned=orders-1 commit=none epoch=2 error=none received=0
expect b.orders-1 position=0
expect c assigned=orders-0 commit=none epoch=3 error=none received=0
expect c.orders-0 position=0
expect d assigned=orders-1 commit=none epoch=3 error=none received=0
expect d.orders-1 position=0
expect new coordinator=1 epoch=3 members=2 protocol=consumer state=Stable
expect new.orders-0 owner=c saved=-1
expect new.orders-1 owner=d saved=-1
expect old coordinator=1 members=2 protocol=classic state=Stable
expect old.orders-0 owner=a saved=-1
expect old.orders-1 owner=b saved=-1
