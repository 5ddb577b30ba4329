# The only broker crashes inside a read-process-write transaction with pending offsets, and starts again. The transaction commits.
# Source: the values of the expect lines were observed on Kafka 4.3.1.
# Kafka (two runs): after the only broker's restart the classic member rejoins ("cached metadata has changed"), a epoch=2.
cluster brokers=1 offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1 group.initial.rebalance.delay.ms=0
topic __consumer_offsets assignment=1
run 2s
expect __consumer_offsets-0 leader=1 isr=1 replicas=1
topic __transaction_state assignment=1
run 2s
expect __transaction_state-0 leader=1 isr=1 replicas=1
expect b1.__transaction_state-0 epochs=0@0
topic in assignment=1
run 2s
expect in-0 leader=1 isr=1 replicas=1
expect b1.in-0 epochs=0@0
topic out assignment=1
run 2s
expect out-0 leader=1 isr=1 replicas=1
expect b1.out-0 epochs=0@0
request produce b1 in-0 key=k{n} count=2 as=p1
run until p1 error=NONE base-offset=0
consumer a group.id=copy auto.offset.reset=earliest heartbeat.interval.ms=1000 enable.auto.commit=false
subscribe in by=a
producer p transactional.id=copier transaction.timeout.ms=300000
run until a received=2
run 2s
expect b1.__transaction_state-0 leo=1 hw=1
expect in-0 last-stable-offset=2
expect b1.in-0 leo=2 hw=2 log=k0,k1
expect a assigned=in-0 epoch=1 received=2
expect a.in-0 position=2
expect copy coordinator=1 members=1 protocol=classic state=Stable
expect copy.in-0 owner=a saved=-1
expect copy.out-0 saved=-1
expect p coordinator=1 transaction=ready transaction-state=Empty
run until p transaction=ready
run 2s
transaction copy p of=a to=out
run until p acknowledged=2 transaction-partitions=__consumer_offsets-0,out-0
run 2s
expect b1.__transaction_state-0 leo=3 hw=3
expect b1.out-0 leo=2 hw=2 log=k0,k1
expect p acknowledged=2 sent=2 transaction=in-transaction transaction-partitions=__consumer_offsets-0,out-0 transaction-state=Ongoing
settle
run 2s
crash b1
run until out-0 leader=none
run 2s
expect __consumer_offsets-0 leader=none epoch=1 partition-epoch=1 isr=none elr=1
expect __transaction_state-0 leader=none epoch=1 partition-epoch=1 isr=none elr=1
expect in-0 leader=none epoch=1 partition-epoch=1 isr=none elr=1
expect out-0 leader=none epoch=1 partition-epoch=1 isr=none elr=1
start b1
run until out-0 leader=1
run 2s
expect __consumer_offsets-0 leader=1 epoch=2 partition-epoch=3 isr=1 elr=none
expect __transaction_state-0 leader=1 epoch=2 partition-epoch=3 isr=1 elr=none
expect b1.__transaction_state-0 epochs=0@0,2@3
expect in-0 leader=1 epoch=2 partition-epoch=3 isr=1 elr=none
expect b1.in-0 epochs=0@0,2@2
expect out-0 leader=1 epoch=2 partition-epoch=3 isr=1 elr=none
expect b1.out-0 epochs=0@0,2@2
expect a epoch=2
settle
run 2s
kafka-transactions describe-producers out-0
transaction commit p
run until copy.in-0 saved=2
run 2s
expect b1.__transaction_state-0 leo=5 hw=5
expect out-0 last-stable-offset=3
expect b1.out-0 leo=3 hw=3 log=k0,k1,commit
expect copy.in-0 saved=2
expect p producer-epoch=1 transaction=ready transaction-epoch=1 transaction-partitions=none transaction-state=CompleteCommit
settle
run 2s
groups describe copy
run 2s
expect __consumer_offsets-0 leader=1 epoch=2 partition-epoch=3 isr=1 elr=none replicas=1 adding=none removing=none
expect __transaction_state-0 leader=1 epoch=2 partition-epoch=3 isr=1 elr=none replicas=1 adding=none removing=none
expect b1.__transaction_state-0 leo=5 hw=5 epochs=0@0,2@3
expect in-0 leader=1 epoch=2 partition-epoch=3 isr=1 elr=none replicas=1 adding=none removing=none last-stable-offset=2
expect b1.in-0 leo=2 hw=2 log=k0,k1 epochs=0@0,2@2
expect out-0 leader=1 epoch=2 partition-epoch=3 isr=1 elr=none replicas=1 adding=none removing=none last-stable-offset=3
expect b1.out-0 leo=3 hw=3 log=k0,k1,commit epochs=0@0,2@2
expect a assigned=in-0 commit=none epoch=2 error=none received=2
expect a.in-0 position=2
expect copy coordinator=1 members=1 protocol=classic state=Stable
expect copy.in-0 lag=0 owner=a saved=2
expect copy.out-0 owner=none saved=-1
expect p acknowledged=2 coordinator=1 exception=none failed=0 producer-epoch=1 sent=2 transaction=ready transaction-epoch=1 transaction-partitions=none transaction-state=CompleteCommit
