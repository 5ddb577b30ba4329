# Kafka 3.6: below min ISR the high watermark moves on.
# Source: Partition.maybeIncrementLeaderHW, of 3.6.
cluster brokers=2 kafka=3.6
topic t assignment=1,2 min.insync.replicas=2
request produce b1 t-0 value=a acks=all as=first
settle
stop b2
settle
request produce b1 t-0 value=b acks=1 as=hasty
request produce b1 t-0 value=c acks=all as=careful
settle
expect careful error=NOT_ENOUGH_REPLICAS
expect t-0 isr=1 elr= leo=2 hw=2
