# Kafka 3.9: a min ISR above the number of replicas counts as that number.
# Source: Partition.appendRecordsToLeader, of 3.9.
cluster brokers=1 kafka=3.9
topic t assignment=1 min.insync.replicas=2
request produce b1 t-0 value=a acks=all as=first
settle
expect first error=NONE
