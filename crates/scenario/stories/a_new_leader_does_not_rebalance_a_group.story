# A member is assigned a partition, not a broker. Neither a new leader nor a new coordinator changes who reads what.
# Source: AbstractCoordinator.markCoordinatorUnknown; GroupMetadataManager.onLoaded; KIP-320.
cluster brokers=3 offsets.topic.num.partitions=1
topic orders assignment=1,2,3/2,3,1
topic __consumer_offsets assignment=3,2,1
producer shop
consumer app-1 group.id=billing auto.offset.reset=earliest
consumer app-2 group.id=billing auto.offset.reset=earliest
subscribe orders by=app-1
subscribe orders by=app-2
produce orders a{n} count=2 partition=0 from=shop
produce orders b{n} count=2 partition=1 from=shop
run until billing.orders-1 saved=2
settle
begin
say start "Each member of the group reads one partition." "app-1 reads orders-0 from broker 1, and app-2 reads orders-1 from broker 2. The group's generation, which counts its rebalances, is 1."
focus orders-0 orders-1
expect billing epoch=1 coordinator=3
run 200ms
crash b1
run 200ms
say crash "The leader of orders-0 is gone. app-1 keeps the partition." "Membership depends on heartbeats to the group's coordinator, broker 3. Those go on."
run until orders-0 leader=2
say elected "Broker 2 leads orders-0 now." "That is a matter between the controller and the brokers. app-1 finds it in its next metadata."
produce orders a2 partition=0 from=shop
run until app-1 received=3
say same "Same member, same position, another broker." "app-1 read on at offset 2, and nothing came twice. The generation is still 1."
expect app-1 assigned=orders-0 epoch=1
start b1
run until billing.orders-0 saved=3
settle
crash b3
run 200ms
say coordinator "Broker 1 is back, and now the coordinator is gone." "Both members keep their partitions and read on. Only commits have to wait."
focus orders-0 __consumer_offsets-0
run until billing coordinator=2 state=Stable
say loaded "Broker 2 coordinates, and the generation is still 1." "It had a copy of __consumer_offsets, and read members, assignment and offsets from it."
focus orders-0 __consumer_offsets-0
settle
expect billing epoch=1 members=2
close app-2
run until app-1 assigned=orders-0,orders-1
say rebalance "Only now, when app-2 has left, does a partition move." "The generation is 2. Members that come or go, changed subscriptions and added partitions rebalance a group; new leaders do not."
focus orders-0 orders-1
expect billing epoch=2
settle
