# A consumer that specifies its rack reads from the replica in that rack, up to that follower's own high watermark.
# Source: KIP-392; RackAwareReplicaSelector; ReplicaManager.findPreferredReadReplica.
cluster brokers=3 racks=a,b,c replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
topic orders.placed assignment=1,2,3
producer order-service
consumer anywhere
consumer in-rack-c client.rack=c
produce orders.placed k0 from=order-service
settle
consume orders.placed-0 from=0 by=anywhere
consume orders.placed-0 from=0 by=in-rack-c
run 1s
slow b1-b3 by=10ms
begin
say start "Each broker is in its own rack. Both consumers have read k0." "One reads from the leader, while in-rack-c reads from broker 3, which shares its rack. This needs client.rack on the client and replica.selector.class on brokers."
focus orders.placed-0 anywhere in-rack-c
run 20ms
produce orders.placed k1 from=order-service
run until b3.orders.placed-0 leo=2
say copied "Broker 3 has k1, but won't serve it yet." "A follower only serves records below its own high watermark. Broker 3's high watermark hasn't passed k1, so in-rack-c has only read k0."
focus orders.placed-0@1 b3 in-rack-c followers high-watermark racks
expect b3.orders.placed-0 hw=1
expect in-rack-c.orders.placed-0 position=1
run until anywhere.orders.placed-0 position=2
say leader-first "The consumer that reads from the leader gets k1 first." "The record is committed, and the acknowledgement is on its way to the producer. Broker 3's high watermark won't move until the next fetch response arrives."
focus orders.placed-0@1 b3 anywhere followers high-watermark racks
expect b3.orders.placed-0 hw=1
expect in-rack-c.orders.placed-0 position=1
run until in-rack-c.orders.placed-0 position=2
say follower-later "The consumer in rack c gets the record a little later." "That delay is the price of keeping reads within the rack."
focus orders.placed-0@1 b3 in-rack-c followers high-watermark racks
expect b3.orders.placed-0 hw=2
run 20ms
---
   0.000000    -- Each broker is in its own rack. Both consumers have read k0.
   0.020000  > produce orders.placed k1 from=order-service
   0.025000  order-service sends 1 record of orders.placed-0 to b1
   0.025374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025708  b2 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.026126  b1 hears that b2 is at 2 of orders.placed-0 (knew 1)
   0.035577  b3 copies 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.035577    -- Broker 3 has k1, but won't serve it yet.
   0.045830  b1 hears that b3 is at 2 of orders.placed-0 (knew 1)
   0.045830  b1 (leader) orders.placed-0: hw 1 → 2
   0.045830  b1 answers the produce of order-service to orders.placed-0: NONE
   0.046104  anywhere reads orders.placed-0 from 1, position 2
   0.046104    -- The consumer that reads from the leader gets k1 first.
   0.046129  order-service is told: 1 record acknowledged, from 1 of orders.placed-0
   0.526460  b2 (follower) orders.placed-0: hw 1 → 2
   0.556033  b3 (follower) orders.placed-0: hw 1 → 2
   0.556278  in-rack-c reads orders.placed-0 from 1, position 2
   0.556278    -- The consumer in rack c gets the record a little later.
