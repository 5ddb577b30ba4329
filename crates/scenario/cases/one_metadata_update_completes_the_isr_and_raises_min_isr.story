# A leader below min ISR learns in one update that its ISR is complete and that min.insync.replicas was raised. It applies the ISR first,
# so the high watermark moves under the old setting. That is no violation of I-15.
# Source: BrokerMetadataPublisher.onMetadataUpdate calls ReplicaManager.applyDelta before DynamicConfigPublisher.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
stop b2 b3
run 12s
request produce b1 t-0 key=a acks=1
settle
expect b1.t-0 leo=1 hw=0
hold b1>c1:alter-partition
start b2
run 5s
hold b1>c1:metadata
run 2s
hold c1>b1:alter-partition
release b1>c1:alter-partition
run until t-0 isr=1,2
config topic t min.insync.replicas=3
run 100ms
expect b1.t-0 hw=0
release b1>c1:metadata
run 100ms
expect b1.t-0 hw=1
request produce b1 t-0 key=b as=b
run until b error=NOT_ENOUGH_REPLICAS
