# With acks=1, a record is acknowledged as soon as the leader has it. If the leader dies before a follower fetches it, the record is lost.
# Source: ReplicaManager.appendRecords (acks=1); PartitionChangeBuilder.electLeader; AbstractFetcherThread.truncateOnFetchResponse.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer acks=1
producer producer-2
consumer consumer
produce orders value=m0 from=producer
settle
consume orders-0 from=0 by=consumer
run 6s                                  # replica.high.watermark.checkpoint.interval.ms: broker 1 has written down 1
expect orders-0 leader=1 epoch=0 partition-epoch=0 isr=1,2,3 leo=1 hw=1
begin
say start "There are three replicas, but the producer waits for only one." "With acks=1, broker 1 responds as soon as the record is in its own log. The followers normally fetch it a moment later."
focus orders-0 producer
run 20ms
say slow-network "The network between broker 1 and its followers stalls." "Only broker 1's fetch responses are held up. The cluster hasn't noticed yet, so broker 1 is still the leader and all three replicas count as in sync."
show for 550ms
hold b1>b2:fetch
hold b1>b3:fetch
run 600ms
label sent
produce orders value=m1 from=producer
run until producer acknowledged=2
# linger 5 ms, there 0.25 to 0.5 ms, back 0.2 to 0.4 ms
expect time since=sent at=5.45ms..5.9ms
say told "The producer gets an acknowledgement for B." "Only broker 1 has the record. The high watermark is still 1, so no consumer has seen it."
focus orders-0@1 producer
expect b1.orders-0 leo=2 hw=1
expect b2.orders-0 leo=1
expect b3.orders-0 leo=1
expect consumer.orders-0 position=1
run 100ms
label crashed
crash b1
release all
say crash "Broker 1 has crashed, but the cluster hasn't noticed yet." "The bar shows the time left in broker 1's session. The controller waits for 9 seconds after the last heartbeat before it treats a broker as down."
focus b1
ask fate "Broker 1 will come back with B in its log. What happens to B?"
answer wrong "The other brokers copy it, so it is kept" "orders-0 contains=m1" "It would be kept if the next leader had fetched it before the crash. Records never flow from a follower to the leader." replace="hold b1>b2:fetch" with="run 0s"
answer right "It is lost, and the producer never finds out" "producer lost=1 failed=0" "The new leader continues without B, and broker 1 has to match the new leader's log."
answer wrong "The producer sends it again" "orders-0 contains=m1 and producer acknowledged=2" "It would do that with acks=all, because it would still be waiting for an acknowledgement." replace="producer acks=1" with="producer acks=all"
run until orders-0 leader=2 max=20s
# 9 s after the last heartbeat; heartbeats come every 2 s, the check every 1.125 s
expect time since=crashed at=7s..10.2s
say elected "Broker 2 is the new leader, in epoch 1." "Broker 2 has every committed record, but B was never committed and isn't in its log. The red mark only shows where B would have been."
focus orders-0
show for 5ms
expect orders-0 leader=2 epoch=1 partition-epoch=1 isr=2,3 elr=
run until b2.orders-0 role=leader
expect b2.orders-0 leo=1 epoch=1 epochs=0@0,1@1
run until b3.orders-0 role=follower epoch=1
run 1s
produce orders value=m2 from=producer-2
run until producer-2 acknowledged=1
say reused "Offset 1 now holds a different record, C." "The red mark for B is only an annotation, and the real logs on brokers 2 and 3 have no gap. The consumer reads C and never sees B."
focus orders-0@1
show for 10ms
expect orders-0@1 value=m2 epoch=1 producer=producer-2
expect orders-0 leo=2 hw=2
run until consumer.orders-0 position=2
run 1s
start b1
say return "Broker 1 comes back with B in its log." "Broker 1 is now a follower and fetches from offset 2. But the logs have diverged, because at offset 1 the leader has C, from a newer epoch."
focus orders-0@1 b1
show until b1.orders-0 role=follower
expect b1.orders-0@1 value=m1 epoch=0
run until b1.orders-0 leo=1
reveal
say truncated "Broker 1 truncates its log, removing the last copy of B." "In broker 2's log, epoch 0 ends and epoch 1 starts at offset 1. Broker 1 truncates to that offset and fetches from there to get C."
expect b1.orders-0 hw=1 epoch=1 role=follower
run until orders-0 isr=1,2,3
settle
expect b1.orders-0@1 value=m2 epoch=1
expect b1.orders-0 leo=2 hw=2 epochs=0@0,1@1
expect b2.orders-0 leo=2 hw=2
expect b3.orders-0 leo=2 hw=2
expect orders-0 leader=2 epoch=1 partition-epoch=2
expect producer acknowledged=2 failed=0
say end "The producer was told that B was written, but it's lost." "You can see the loss here, but the producer never finds out. With acks=all, it would have waited until the followers had the record."
focus producer orders-0
run 20ms
