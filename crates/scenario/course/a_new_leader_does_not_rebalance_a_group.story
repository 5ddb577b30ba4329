# Group members are assigned partitions rather than brokers, so neither a new leader nor a new coordinator changes who reads what.
# Source: AbstractCoordinator.markCoordinatorUnknown; GroupMetadataManager.onLoaded; KIP-320.
cluster brokers=3 offsets.topic.num.partitions=1
topic orders assignment=1,2,3/2,3,1
topic __consumer_offsets assignment=3,2,1
producer producer
consumer consumer-1 group.id=billing auto.offset.reset=earliest
consumer consumer-2 group.id=billing auto.offset.reset=earliest
subscribe orders by=consumer-1
subscribe orders by=consumer-2
produce orders value=a{n} count=2 partition=0 from=producer
produce orders value=b{n} count=2 partition=1 from=producer
run until billing.orders-1 saved=2
settle
begin
say start "Each member of the group reads one partition." "Here, consumer-1 reads orders-0 from broker 1, and consumer-2 reads orders-1. The group's generation, which counts its rebalances, is 1."
focus orders-0 orders-1
ask group "Broker 1, which consumer-1 is reading from, is about to crash. What happens to the group?"
answer wrong "It rebalances its partitions" "billing epoch=2.." "It would rebalance if a member left or joined." replace="crash b1" with="close consumer-2; run 10s"
answer right "Nothing, and consumer-1 continues from the new leader" "billing epoch=1 and consumer-1 assigned=orders-0 duplicated=0" "A group assigns partitions to its members, regardless of which broker leads them."
answer wrong "It makes consumer-1 start over and reread its records" "consumer-1 duplicated=1.." "The consumer would have to lose its position for that. Offsets are the same on every replica, so the position stays valid."
expect billing epoch=1 coordinator=3
run 200ms
crash b1
run 200ms
say crash "The leader of orders-0 is down, but consumer-1 stays assigned." "Group membership depends on heartbeats to the coordinator, broker 3. That broker is still up, so consumer-1 keeps the partition."
run until orders-0 leader=2
say elected "Broker 2 is now the leader of orders-0." "The group plays no part in the election and keeps saving its offsets. Until it next refreshes its metadata, consumer-1 still points at broker 1."
focus orders-0
show until b2.orders-0 role=leader
produce orders value=a2 partition=0 from=producer
run until consumer-1 received=3
reveal
say same "Now consumer-1 switches to broker 2 and reads E." "It resumed at offset 2, so no record was read twice. The group's generation is still 1."
focus orders-0@2 consumer-1
expect consumer-1 assigned=orders-0 epoch=1
start b1
run until billing.orders-0 saved=3
settle
crash b3
run 200ms
say coordinator "Broker 1 is back, but now the coordinator is down." "Broker 3 has crashed, but both members keep their partitions. They need a coordinator to commit offsets, but not to read."
focus orders-0 __consumer_offsets-0
run until billing coordinator=2 state=Stable
say loaded "Broker 2 is the new coordinator, and nothing is rebalanced." "It now leads __consumer_offsets and has loaded the group from its replica of that log. Both members keep their partitions, and the generation is still 1."
focus orders-0 __consumer_offsets-0
settle
expect billing epoch=1 members=2
close consumer-2
run until consumer-1 assigned=orders-0,orders-1
say rebalance "A partition moves only after consumer-2 has left the group." "The generation is now 2. A group rebalances when members join or leave, subscriptions change or partitions are added, but not when a leader changes."
focus orders-0 orders-1
expect billing epoch=2
settle
