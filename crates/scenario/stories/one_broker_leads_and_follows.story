# Leadership is per partition. A broker can be the leader of one partition and a follower of others, and each partition has its own offsets.
# Source: ReplicaManager.applyDelta; Partition.
cluster brokers=3
topic orders.placed assignment=1,2,3/2,3,1/3,1,2
producer order-service
settle
run 700ms
begin
say start "Each of the three partitions has its own leader." "Each broker leads one partition and follows the other two, so there is no cluster-wide leader. Each partition also has its own high watermark (HW)."
focus orders.placed
expect b1.orders.placed-0 role=leader
expect b1.orders.placed-1 role=follower
expect b1.orders.placed-2 role=follower
expect b2.orders.placed-1 role=leader
expect b3.orders.placed-2 role=leader
run 20ms
produce orders.placed key=a{n} count=3 partition=0 from=order-service
produce orders.placed key=b{n} count=5 partition=1 from=order-service
produce orders.placed key=c0 partition=2 from=order-service
run until order-service acknowledged=9
say produced "Each partition has its own records and its own offsets." "Each leader appended its records, and its followers copied them. The logs have different lengths, so the followers now fetch from offsets 3, 5 and 1."
expect orders.placed-0 leader=1 leo=3 hw=3
expect orders.placed-1 leader=2 leo=5 hw=5
expect orders.placed-2 leader=3 leo=1 hw=1
settle
say both "Broker 1 both serves fetches and sends its own." "As the leader, it serves partition 0. As a follower, it fetches partitions 1 and 2 from brokers 2 and 3."
show for 10ms
expect b1.orders.placed-0 role=leader leo=3 hw=3
expect b1.orders.placed-1 role=follower leo=5 hw=5
expect b1.orders.placed-2 role=follower leo=1 hw=1
expect orders.placed-1@4 key=b4 batch=0
expect orders.placed-2@0 key=c0
run 20ms
---
   0.000000    -- Each of the three partitions has its own leader.
   0.020000  > produce orders.placed key=a{n} count=3 partition=0 from=order-service
   0.020000  > produce orders.placed key=b{n} count=5 partition=1 from=order-service
   0.020000  > produce orders.placed key=c0 partition=2 from=order-service
   0.025976  order-service sends 3 records of orders.placed-0 to b1
   0.025976  order-service sends 5 records of orders.placed-1 to b2
   0.026247  b2 appends 0..4 of orders.placed-1: leo 5, hw 0, epoch 0
   0.026350  b1 appends 0..2 of orders.placed-0: leo 3, hw 0, epoch 0
   0.026536  b3 copies 0..4 of orders.placed-1: leo 5, hw 0, epoch 0
   0.026553  b3 copies 0..2 of orders.placed-0: leo 3, hw 0, epoch 0
   0.026581  b1 copies 0..4 of orders.placed-1: leo 5, hw 0, epoch 0
   0.026684  b2 copies 0..2 of orders.placed-0: leo 3, hw 0, epoch 0
   0.026806  b1 hears that b3 is at 3 of orders.placed-0 (knew 0)
   0.026838  order-service sends 1 record of orders.placed-2 to b3
   0.026897  b2 hears that b3 is at 5 of orders.placed-1 (knew 0)
   0.026970  b2 hears that b1 is at 5 of orders.placed-1 (knew 0)
   0.026970  b2 (leader) orders.placed-1: hw 0 → 5
   0.026970  b2 answers the produce of order-service to orders.placed-1: NONE
   0.027102  b1 hears that b2 is at 3 of orders.placed-0 (knew 0)
   0.027102  b1 (leader) orders.placed-0: hw 0 → 3
   0.027102  b1 answers the produce of order-service to orders.placed-0: NONE
   0.027187  order-service is told: 5 records acknowledged, from 0 of orders.placed-1
   0.027317  b3 appends 0 of orders.placed-2: leo 1, hw 0, epoch 0
   0.027401  order-service is told: 3 records acknowledged, from 0 of orders.placed-0
   0.027520  b1 copies 0 of orders.placed-2: leo 1, hw 0, epoch 0
   0.027606  b2 copies 0 of orders.placed-2: leo 1, hw 0, epoch 0
   0.027821  b3 hears that b1 is at 1 of orders.placed-2 (knew 0)
   0.027990  b3 hears that b2 is at 1 of orders.placed-2 (knew 0)
   0.027990  b3 (leader) orders.placed-2: hw 0 → 1
   0.027990  b3 answers the produce of order-service to orders.placed-2: NONE
   0.028373  order-service is told: 1 record acknowledged, from 0 of orders.placed-2
   0.028373    -- Each partition has its own records and its own offsets.
   0.527009  b3 (follower) orders.placed-0: hw 0 → 3
   0.527186  b3 (follower) orders.placed-1: hw 0 → 5
   0.527304  b1 (follower) orders.placed-1: hw 0 → 5
   0.527436  b2 (follower) orders.placed-0: hw 0 → 3
   0.528024  b1 (follower) orders.placed-2: hw 0 → 1
   0.528279  b2 (follower) orders.placed-2: hw 0 → 1
   0.528279    -- Broker 1 both serves fetches and sends its own.
