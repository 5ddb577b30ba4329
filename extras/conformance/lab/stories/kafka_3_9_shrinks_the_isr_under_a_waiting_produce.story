# Kafka 3.9: the ISR falls below min ISR while acks=all waits, which then times out.
# Source: Partition.checkEnoughReplicasReachOffset, of 3.9.
cluster brokers=2 kafka=3.9
topic t assignment=1,2 min.insync.replicas=2
request produce b1 t-0 value=a acks=all as=first
settle
cut b2-b1
request produce b1 t-0 value=b acks=all timeout=15s as=waiting
run until t-0 isr=1
run until waiting error=REQUEST_TIMED_OUT
settle
expect t-0 leo=2 hw=1
# Needs the lab: its `settle` ends once nothing changes, even if a replica is stuck.
