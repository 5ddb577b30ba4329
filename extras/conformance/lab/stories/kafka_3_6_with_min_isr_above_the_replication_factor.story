# Kafka 3.6: a min ISR above the number of replicas refuses acks=all.
# Source: Partition.appendRecordsToLeader, of 3.6.
cluster brokers=1 kafka=3.6
topic t assignment=1 min.insync.replicas=2
request produce b1 t-0 value=a acks=all as=first
settle
expect first error=NOT_ENOUGH_REPLICAS
