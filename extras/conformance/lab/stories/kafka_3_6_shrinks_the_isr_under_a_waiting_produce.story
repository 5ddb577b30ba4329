# Kafka 3.6: the ISR falls below min ISR while acks=all waits, which then fails after its append.
# Source: Partition.checkEnoughReplicasReachOffset, of 3.6.
cluster brokers=2 kafka=3.6
topic t assignment=1,2 min.insync.replicas=2
request produce b1 t-0 value=a acks=all as=first
settle
cut b2-b1
request produce b1 t-0 value=b acks=all timeout=15s as=waiting
run until t-0 isr=1
run until waiting error=NOT_ENOUGH_REPLICAS_AFTER_APPEND
settle
expect t-0 leo=2 hw=2
# Needs the lab: it relies on the lab's shorter timers.
