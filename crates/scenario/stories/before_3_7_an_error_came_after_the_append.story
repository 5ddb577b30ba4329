# Up to Kafka 3.6, the high watermark advanced even below min.insync.replicas, so the producer got an error while consumers got the record.
# Source: Partition.checkEnoughReplicasReachOffset (NOT_ENOUGH_REPLICAS_AFTER_APPEND); KAFKA-15583.
cluster brokers=3 eligible.leader.replicas.version=0 replica.lag.time.max.ms=8000
topic orders.placed assignment=1,2,3 min.insync.replicas=2
rule min-isr-holds-high-watermark off
producer order-service enable.idempotence=false retries=0
consumer reporting
produce orders.placed k0 from=order-service
settle
consume orders.placed-0 from=0 by=reporting
run 1s
begin
say start "Three replicas are in sync, and the producer uses acks=all." "Its writes need at least two in-sync replicas (min.insync.replicas). This cluster advances the high watermark the way Kafka did up to version 3.6."
focus orders.placed-0 order-service
run 20ms
cut b1-b2
cut b1-b3
produce orders.placed k1 from=order-service
run until orders.placed-0 leo=2
say appended "Both links are cut, so only the leader has k1." "Neither follower can fetch it. The ISR still has three members, so the leader had no reason to reject the write."
focus orders.placed-0@1
run until order-service failed=1
run until reporting.orders.placed-0 position=2
say error "The producer gets an error, but the consumer receives k1." "Once alone in the ISR, the leader committed k1 and returned NOT_ENOUGH_REPLICAS_AFTER_APPEND. Kafka 3.7 and later wouldn't commit k1."
focus orders.placed-0@1 order-service reporting
expect order-service error=NOT_ENOUGH_REPLICAS_AFTER_APPEND
expect orders.placed-0 isr=1 hw=2
run 20ms
---
   0.000000    -- Three replicas are in sync, and the producer uses acks=all.
   0.020000  > cut b1-b2
   0.020000  b1>b2 is cut
   0.020000  b2>b1 is cut
   0.020000  > cut b1-b3
   0.020000  b1>b3 is cut
   0.020000  b3>b1 is cut
   0.020000  > produce orders.placed k1 from=order-service
   0.025000  order-service sends 1 record of orders.placed-0 to b1
   0.025374  b1 appends 1 of orders.placed-0: leo 2, hw 1, epoch 0
   0.025374    -- Both links are cut, so only the leader has k1.
  10.489886  b1 asks for isr 1,2,3 → 1 of orders.placed-0
  10.490339  c1 orders.placed-0: isr 1,2,3 → 1
  10.490701  b1 has isr 1 of orders.placed-0
  10.490701  b1 (leader) orders.placed-0: hw 1 → 2
  10.490701  b1 answers the produce of order-service to orders.placed-0: NOT_ENOUGH_REPLICAS_AFTER_APPEND
  10.490975  reporting reads orders.placed-0 from 1, position 2
  10.491000  order-service is told: 1 record to orders.placed-0 failed, NOT_ENOUGH_REPLICAS_AFTER_APPEND
  10.491000    -- The producer gets an error, but the consumer receives k1.
