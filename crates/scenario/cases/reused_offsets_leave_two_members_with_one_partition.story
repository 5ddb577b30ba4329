# A coordinator loses a commit and restarts before it is fenced. It removes member a, and those four records take the offsets of the
# commit's four. When it leads again it gives a's partitions to b. The other replicas have that, but not the removal.
# Source: BrokerMetadataPublisher.initializeManagers; ConsumerGroup.addPartitionEpochs accepts the higher epoch.
cluster brokers=3 controllers=3 offsets.topic.num.partitions=1 group.consumer.min.session.timeout.ms=6000 group.consumer.session.timeout.ms=6000
topic __consumer_offsets assignment=2,3,1 min.insync.replicas=2
topic t assignment=1/1/1/1
consumer a group.id=g group.protocol=consumer enable.auto.commit=false
subscribe t by=a
settle
# A clean restart flushes the group.
roll b2
elect preferred
settle
commit by=a
settle
power-loss b2
start b2
run until __consumer_offsets-0 leader=3
crash a
run until __consumer_offsets-0 isr=1,2,3
elect preferred
run until g coordinator=2 members=0
consumer b group.id=g group.protocol=consumer enable.auto.commit=false
subscribe t by=b
run until g.t-0 owner=b
run 1s
stop b2
run until g coordinator=3 members=2
commit by=b
run 1s
expect g members=2
