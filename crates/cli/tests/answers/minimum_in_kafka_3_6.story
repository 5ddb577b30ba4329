# Kafka 3.6 neither lowers min.insync.replicas to the number of replicas nor stops the high watermark below it.
# Source: Partition.appendRecordsToLeader and maybeIncrementLeaderHW in 3.6.
# ask: explain
# must: min.insync.replicas=3 is higher than the replication factor of small-0
# must-not: treated as|can't advance
# ask: why small-0
# must: acks=all writes are always rejected
# must: accepts and commits writes
# ask: why orders-0 --at 5s
# must: the high watermark will advance to 2
cluster brokers=3 kafka=3.6
topic orders assignment=1,2,3 min.insync.replicas=3
topic small assignment=1,2 min.insync.replicas=3
produce orders a
settle
begin
cut b1-b3
produce orders b acks=1
run 50s
produce small c
run 1s
expect orders-0 isr=1,2 hw=2
