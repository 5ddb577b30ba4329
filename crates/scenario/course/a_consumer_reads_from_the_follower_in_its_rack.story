# A consumer that specifies its rack reads from the replica in that rack, up to that follower's own high watermark.
# Source: KIP-392; RackAwareReplicaSelector; ReplicaManager.findPreferredReadReplica.
cluster brokers=3 racks=a,b,c replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
topic orders assignment=1,2,3
producer producer
consumer consumer-1
consumer consumer-2 client.rack=c
produce orders value=k0 from=producer
settle
consume orders-0 from=0 by=consumer-1
consume orders-0 from=0 by=consumer-2
run 1s
slow b1-b3 by=10ms where=wire
begin
say start "Each broker is in its own rack. Both consumers have read A." "One reads from the leader, while consumer-2 reads from broker 3, which shares its rack. This needs client.rack on the client and replica.selector.class on brokers."
focus orders-0 consumer-1 consumer-2
run 20ms
produce orders value=k1 from=producer
run until b3.orders-0 leo=2
say copied "Broker 3 has B, but won't serve it yet." "A follower only serves records below its own high watermark. Broker 3's high watermark hasn't passed B, so consumer-2 has only read A."
focus orders-0@1 b3 consumer-2 followers high-watermark racks
expect b3.orders-0 hw=1
expect consumer-2.orders-0 position=1
run until consumer-1.orders-0 position=2
say leader-first "The consumer that reads from the leader gets B first." "The record is committed, and the acknowledgement is on its way to the producer. Broker 3's high watermark won't move until the next fetch response arrives."
focus orders-0@1 b3 consumer-1 followers high-watermark racks
expect b3.orders-0 hw=1
expect consumer-2.orders-0 position=1
run until consumer-2.orders-0 position=2
say follower-later "The consumer in rack c gets the record a little later." "That delay is the price of keeping reads within the rack."
focus orders-0@1 b3 consumer-2 followers high-watermark racks
expect b3.orders-0 hw=2
run 20ms
