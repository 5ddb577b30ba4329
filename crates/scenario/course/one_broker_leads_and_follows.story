# Leadership is per partition. A broker can be the leader of one partition and a follower of others, and each partition has its own offsets.
# Source: ReplicaManager.applyDelta; Partition.
cluster brokers=3
topic orders assignment=1,2,3/2,3,1/3,1,2
producer producer
settle
run 700ms
begin
say start "Each of the three partitions has its own leader." "Each broker leads one partition and follows the other two, so there is no cluster-wide leader. Each partition also has its own high watermark (HW)."
focus orders
expect b1.orders-0 role=leader
expect b1.orders-1 role=follower
expect b1.orders-2 role=follower
expect b2.orders-1 role=leader
expect b3.orders-2 role=leader
run 20ms
produce orders value=a{n} count=3 partition=0 from=producer
produce orders value=b{n} count=5 partition=1 from=producer
produce orders value=c0 partition=2 from=producer
run until producer acknowledged=9
say produced "Each partition has its own records and its own offsets." "Each leader appended its records, and its followers copied them. The logs have different lengths, so the followers now fetch from offsets 3, 5 and 1."
expect orders-0 leader=1 leo=3 hw=3
expect orders-1 leader=2 leo=5 hw=5
expect orders-2 leader=3 leo=1 hw=1
settle
say both "Broker 1 both serves fetches and sends its own." "As the leader, it serves partition 0. As a follower, it fetches partitions 1 and 2 from brokers 2 and 3."
show for 10ms
expect b1.orders-0 role=leader leo=3 hw=3
expect b1.orders-1 role=follower leo=5 hw=5
expect b1.orders-2 role=follower leo=1 hw=1
expect orders-1@4 value=b4 batch=0
expect orders-2@0 value=c0
run 20ms
