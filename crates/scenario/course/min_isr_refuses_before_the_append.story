# When the ISR is smaller than min.insync.replicas, acks=all writes are rejected before the append. Writes with acks=1 succeed, but stay invisible to consumers.
# Source: Partition.appendRecordsToLeader, maybeIncrementLeaderHW; KIP-966.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer-2 retries=0
produce orders value=warm-up from=producer-2
settle
cut b2-b1
cut b3-b1
produce orders value=k1 acks=1
run until b1.orders-0 isr=1 max=60s
run 1s
begin
say start "The ISR has shrunk to just the leader." "Both followers were cut off, leaving the ISR below min.insync.replicas (2). They still have every committed record, so they are eligible leader replicas (ELR)."
focus orders-0
ask refused "Record C is about to be sent with acks=all. What happens to it?"
answer right "It is rejected and not written" "producer-2 error=NOT_ENOUGH_REPLICAS and b1.orders-0 leo=2" "The leader checks the ISR size against min.insync.replicas before it appends."
answer wrong "It is acknowledged, since the whole ISR has it" "producer-2 acknowledged=2" "That would be true with min.insync.replicas=1, which is Kafka's default." replace="min.insync.replicas=2" with="min.insync.replicas=1"
answer wrong "It is written and waits for the followers" "b1.orders-0 leo=3 and producer-2 acknowledged=1" "That would happen if the followers were unreachable but still in the ISR." replace="run until b1.orders-0 isr=1 max=60s" with="run 1s"
expect orders-0 leo=2 hw=1 isr=1 elr=2,3 leader=1 epoch=0
run 20ms
produce orders value=k2 from=producer-2
run until producer-2 failed=1
reveal
say refused "With acks=all, C is rejected and nothing is written." "The leader checks the ISR size before appending and responds with NOT_ENOUGH_REPLICAS. Since C isn't in any log, it is safe to retry."
focus orders-0 producer-2
expect producer-2 error=NOT_ENOUGH_REPLICAS acknowledged=1
expect b1.orders-0 leo=2
request produce b1 orders-0 value=raw acks=all
run until answer error=NOT_ENOUGH_REPLICAS
expect answer base-offset=-1
expect b1.orders-0 leo=2
run 20ms
produce orders value=k3 acks=1
run until producer acknowledged=2
say accepted "With acks=1, E is acknowledged but not committed." "Only acks=all writes, such as C and the admin tool's D, are rejected. With the ISR too small, the high watermark stays at 1, so consumers can't read E."
focus orders-0@2 producer
expect b1.orders-0 leo=3 hw=1
run 20ms
heal all
run until orders-0 isr=1,2,3 max=60s
settle
say back "The ISR is back to full size, and the high watermark advances." "Records B and E are now committed, in the order they were written."
focus orders-0@1 orders-0@2
show for 10ms
expect orders-0 leo=3 hw=3 isr=1,2,3 elr=
run 20ms
