# Consumer lag is how far a consumer is behind the high watermark, and replication lag is how far a follower is behind the leader. The two are independent.
# Source: SubscriptionState.partitionLag; Partition.maybeIncrementLeaderHW.
cluster brokers=3
topic orders assignment=1,2,3
producer producer acks=1 linger.ms=0
consumer consumer max.partition.fetch.bytes=1
settle
slow consumer-b1 by=100ms where=wire
run 600ms
begin
say start "A consumer has a slow connection to the leader." "It will read from broker 1 over that link, one batch per fetch. All three replicas are in sync."
focus orders-0 consumer
consume orders-0 from=earliest by=consumer
produce orders value=o1 from=producer
run 1ms
produce orders value=o2 from=producer
run 1ms
produce orders value=o3 from=producer
run 1ms
produce orders value=o4 from=producer
run 1ms
produce orders value=o5 from=producer
run until orders-0 hw=5
run until consumer.orders-0 position=2
say consumer-lag "Consumer lag is 3, but replication lag is 0." "All the replicas are at offset 5, and so is the high watermark. The consumer is at offset 2 and is catching up one batch at a time."
focus consumer followers
expect consumer.orders-0 lag=3
expect b2.orders-0 leo=5 leader-knows=5
expect b3.orders-0 leo=5 leader-knows=5
run until consumer.orders-0 position=5
run 300ms
say none "There is now no lag of either kind." "The consumer has read up to the high watermark, which is 5."
focus consumer followers
ask lag "Next, broker 3 is cut off from the leader and F is written. What is the consumer's lag a second later?"
answer wrong "1, because it hasn't read F" "consumer.orders-0 lag=1" "That would be true if lag were measured from the end of the log, but it is measured from the high watermark."
answer right "0, even though it hasn't read F" "consumer.orders-0 lag=0 position=5" "Broker 3 holds the high watermark at 5, and the consumer has read everything up to that point."
answer wrong "0, because it has read F" "consumer.orders-0 lag=0 position=6" "It would have read F if broker 3 could still fetch." replace="cut b3-b1" with="run 0s"
expect consumer.orders-0 lag=0
cut b3-b1
run 20ms
produce orders value=o6 from=producer
run 1s
reveal
say replication-lag "Replication lag is 1, but consumer lag is 0." "Broker 3 can't fetch but is still in the ISR, so the high watermark stays at 5. The consumer is already at offset 5, so it has nothing to read."
focus b3 consumer followers
expect b1.orders-0 leo=6 hw=5
expect b3.orders-0 leo=5
expect consumer.orders-0 position=5 lag=0
heal b3-b1
run until consumer.orders-0 position=6 max=60s
say healed "Broker 3 has caught up, and the consumer has read F." "A dashboard that only tracks consumer lag would have stayed green throughout this outage."
focus orders-0@5 b3 consumer followers
settle
expect orders-0 leo=6 hw=6 isr=1,2,3
run 20ms
