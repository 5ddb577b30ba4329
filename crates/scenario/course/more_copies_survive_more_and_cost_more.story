# Three replicas keep accepting writes after one failure, and five survive more. Each extra replica adds network traffic and storage.
# Source: Partition.appendRecordsToLeader (min.insync.replicas); PartitionChangeBuilder.
cluster brokers=5
topic orders assignment=1,2,3 min.insync.replicas=2
topic payments assignment=1,2,3,4,5 min.insync.replicas=2
producer producer enable.idempotence=false retries=0
begin
say start "One topic has three replicas, and the other has five." "Both have min.insync.replicas=2, and the producer uses acks=all."
focus orders-0 payments-0
run 20ms
produce orders value=k0 from=producer
produce payments key=A value=k0 from=producer
settle
say cost "Record A has three copies in one topic, five in the other." "Each extra replica costs another network transfer and more disk space. You can see the byte counts under Inspect › Ledger › Costs."
focus orders-0@0 payments-0@0
show for 10ms
expect producer acknowledged=2
run 20ms
stop b3
run until b3 state=down
produce orders value=k1 from=producer
produce payments key=B value=k1 from=producer
settle
say one-down "With one broker down, both topics accept B." "The topic with three replicas has two left in sync. With min.insync.replicas=2, it can't afford to lose another."
focus orders-0@1 payments-0@1
show for 10ms
expect producer acknowledged=4
run 20ms
stop b2
run until b2 state=down
produce orders value=k2 from=producer
produce payments key=C value=k2 from=producer
run 1s
say two-down "With two brokers down, only the five-replica topic accepts C." "The other topic has too few in-sync replicas, so the write failed with NOT_ENOUGH_REPLICAS. Its committed records, A and B, are still readable."
focus payments-0@2 orders-0
expect producer acknowledged=5 failed=1
expect orders-0 isr=1 leo=2 hw=2
expect payments-0 isr=1,4,5 hw=3
run 20ms
