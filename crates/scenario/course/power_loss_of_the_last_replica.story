# The last in-sync replica loses a record in a power cut. It isn't re-elected, because the ELR has a replica with every committed record.
# Source: PartitionChangeBuilder.populateTargetElr; ReplicationControlManager.handleBrokerShutdown; KIP-966.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2 flush.messages=2
producer producer
produce orders value=m{n} count=2 from=producer
settle
produce orders value=m2 from=producer
settle
run 6s
expect orders-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=3 hw=3
begin
say start "All three brokers have three acknowledged records." "With flush.messages=2, each broker has flushed A and B to disk. The third record, C, is only in memory."
focus orders-0@2
expect b1.orders-0 leo=3 flushed=2
expect b2.orders-0 leo=3 flushed=2
expect b3.orders-0 leo=3 flushed=2
run 20ms
isolate b2
run until orders-0 isr=1,3 max=20s
say two "Broker 2 is cut off, fenced and removed from the ISR." "Once the leader learns of this, the other two brokers can commit records without broker 2. That makes broker 2 ineligible to become leader."
expect orders-0 leader=1 epoch=0 partition-epoch=1 elr=
isolate b3
run until orders-0 isr=1 max=20s
say one "Broker 3 is cut off too, but stays eligible for leadership." "It joins the ELR. The high watermark can't advance with too few in-sync replicas, so broker 3 is guaranteed to have every committed record."
expect orders-0 leader=1 epoch=0 partition-epoch=2 elr=3
run 1s
power-loss b1
expect b1.orders-0 leo=2
say dark "Broker 1 is down, and its copy of C is gone." "Broker 1 lost power before C reached the disk, and acks=all only guarantees replication, not a flush. The two remaining copies are on unreachable brokers."
focus orders-0@2
ask first-back "Broker 1 comes back while the others are still cut off. Which broker is the leader then?"
answer wrong "Broker 1, because it was the last in-sync replica" "orders-0 leader=1" "It would be elected after a clean shutdown, which proves that its log is complete." replace="power-loss b1" with="stop b1; run until b1 state=down"
answer right "There is no leader" "orders-0 leader=none" "Broker 1 may have lost records, so the controller waits for broker 3, which is eligible."
answer wrong "Broker 3, because it has every record" "orders-0 leader=3" "It would be elected if the controller could reach it." replace="isolate b3" with="run 0s"
run until orders-0 leader=none max=20s
expect orders-0 epoch=1 partition-epoch=3 isr= elr=1,3 last-known-elr=1
run 1s
start b1
run until orders-0 elr=3 max=20s
reveal
say not-you "Broker 1 comes back first, but it can't be elected." "It didn't shut down cleanly, so it isn't eligible. Before Kafka 4.0, it would have become the leader, and the others would have truncated C."
show for 500ms
run until b1 state=running
run 1s
expect orders-0 leader=none epoch=1 partition-epoch=4 isr= elr=3 last-known-elr=1
heal b2
run until b2 state=running max=20s
run 1s
say two-back "Broker 2 is back, but it can't be elected either." "It has C, but the controller has no way of knowing that, so the partition stays offline."
expect orders-0 leader=none epoch=1 partition-epoch=4
heal b3
run until orders-0 leader=3 max=20s
say three-back "Broker 3 comes back and is elected leader." "It is the only replica that the controller knows to have every committed record."
show until b3.orders-0 role=leader
expect orders-0 epoch=2 partition-epoch=5 isr=3 elr= last-known-elr=
settle
expect b1.orders-0 leo=3 hw=3
expect b1.orders-0@2 value=m2 epoch=0
expect orders-0 leader=3 epoch=2 partition-epoch=7 isr=1,2,3 leo=3 hw=3
say end "Record C is back on all three brokers." "With min.insync.replicas=2, only two copies are guaranteed. A record survives one power loss, but may be lost if both brokers holding it lose power before a flush."
focus orders-0@2
run 20ms
