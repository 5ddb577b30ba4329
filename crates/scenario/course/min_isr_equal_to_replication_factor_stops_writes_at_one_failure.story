# When min.insync.replicas equals the replication factor, one broker going down stops all writes with acks=all.
# Source: Partition.appendRecordsToLeader (NOT_ENOUGH_REPLICAS); PartitionRegistration effective min ISR.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=3
producer producer
produce orders value=m0 from=producer
settle
run 700ms
expect orders-0 leader=1 epoch=0 isr=1,2,3 leo=1 hw=1
begin
say start "All three replicas are in sync." "To be on the safe side, this topic requires all three (min.insync.replicas=3). Broker 3 is about to be restarted."
focus orders-0 producer
ask restart "What happens to a write with acks=all while broker 3 is down?"
answer wrong "It succeeds on the other two brokers" "orders-0 hw=2" "It would succeed with min.insync.replicas=2, which leaves one replica to spare." replace="min.insync.replicas=3" with="min.insync.replicas=2"
answer right "The leader rejects it" "orders-0 leader=1 leo=1" "The ISR has two members, but the topic requires three."
answer wrong "It fails, because the partition is offline" "orders-0 leader=none" "The partition would be offline only if all three brokers were down." replace="stop b3" with="crash b1 b2 b3; run 15s"
run 20ms
stop b3
run until b3 state=down max=20s
say stopped "Only two replicas are in sync, which isn't enough." "Nothing more can be committed while the ISR is too small, so broker 3 still has every committed record. That makes it an eligible leader replica (ELR)."
expect orders-0 leader=1 epoch=0 partition-epoch=1 isr=1,2 elr=3
request produce b1 orders-0 value=refused acks=all as=all
run until all error=NOT_ENOUGH_REPLICAS
reveal
say refused "Record B, sent with acks=all, is rejected before it is written." "The ISR has two members but needs three, so the leader responds with NOT_ENOUGH_REPLICAS. The admin tool that sent the record doesn't retry."
focus orders-0 isr
expect all base-offset=-1
expect orders-0 leo=1
request produce b1 orders-0 value=x1 acks=1 as=one
run until one error=NONE
say acks-1 "Record C is acknowledged, but not committed." "It was sent with acks=1, and the whole ISR has it. But the ISR is smaller than min.insync.replicas, so the high watermark stays at 1 and C can't be read."
focus orders-0@1 high-watermark
show for 10ms
expect one base-offset=1
run 1s
expect b2.orders-0 leo=2
expect orders-0 leo=2 hw=1
label sent
produce orders value=m2 from=producer
run 3s
say retrying "The producer keeps retrying D." "With too few in-sync replicas, D can't be written. The producer retries for two minutes, backing off for up to 1 s each time, while the application waits."
focus orders-0 producer
expect producer sent=2 acknowledged=1 failed=0
start b3
run until orders-0 isr=1,2,3 max=20s
say back "Broker 3 is back in the ISR, and C is committed." "The producer's next retry will succeed."
focus orders-0@1 b3
show until orders-0 hw=2
run until producer acknowledged=2
expect time since=sent at=3s..14s
expect orders-0@2 value=m2
say end "After the restart, D is finally written." "Stopping one broker was enough to block writes. With min.insync.replicas=2 they would have continued, and acks=all would still survive losing one broker."
focus orders-0@2 producer
settle
expect orders-0 leader=1 epoch=0 partition-epoch=2 elr= leo=3 hw=3
run 20ms
