# The preferred leader is the first replica in the assignment. After a failure, it regains leadership only through an election, and only if it is in the ISR.
# Source: ReplicationControlManager.electLeaders; PartitionChangeBuilder.electPreferredLeader; the numbers of recording a_crashed_leader_returns_and_is_preferred and recording a_leader_stops_in_good_order.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=a0 from=producer
settle
run 6s
crash b1
settle
produce orders value=b1 from=producer
settle
expect orders-0 leader=2 epoch=1 partition-epoch=1 isr=2,3 leo=2 hw=2
begin
say start "Broker 2 has been the leader since broker 1 crashed." "Broker 1 is still the preferred leader, because that role always belongs to the first replica in the assignment, whether it is up or down."
focus orders-0
describe orders
run 20ms
elect preferred orders-0
run 1s
say not-available "The preferred leader isn't in sync, so broker 2 remains leader." "Requesting a preferred election doesn't help at this point. The request fails with PREFERRED_LEADER_NOT_AVAILABLE."
ask return "Broker 1 now starts and catches up. Which broker is the leader once it is in sync?"
answer wrong "Broker 1, because it is the preferred leader" "orders-0 leader=1" "It would be the leader after another preferred election. The controller runs one automatically every five minutes." replace="start b1" with="start b1; run 5min"
answer right "Still broker 2" "orders-0 leader=2" "Joining the ISR doesn't trigger an election, and the failed request isn't remembered."
answer wrong "There is no leader until an election is held" "orders-0 leader=none" "Broker 2 would have to step down without a successor. That never happens just because another broker joins."
expect orders-0 leader=2 epoch=1 partition-epoch=1
start b1
run until orders-0 isr=1,2,3 max=20s
reveal
say follower "Broker 1 is back as a follower." "A broker doesn't regain leadership just by coming back. All three replicas are in sync, but broker 2 is still the leader."
show until b2.orders-0 isr=1,2,3
expect orders-0 leader=2 epoch=1 partition-epoch=2
settle
describe orders
elect preferred orders-0
run until orders-0 leader=1
say elected "Broker 1 is the leader again, in epoch 2." "Broker 1 is in the ISR now, so it has every committed record. Records just written with acks=1 could still be lost."
focus orders-0 b1 epochs preferred
show until b2.orders-0 role=follower
expect orders-0 epoch=2 partition-epoch=3 isr=1,2,3
run until b1.orders-0 role=leader
run until b2.orders-0 role=follower
expect b1.orders-0 epochs=0@0,1@1,2@2
label sent
produce orders value=c2 from=producer
run until producer acknowledged=3
say found "Record C is written to broker 1." "The write took two attempts, costing a few milliseconds. The old leader rejected the first with NOT_LEADER_OR_FOLLOWER and named the new leader."
focus orders-0@2 producer
expect time since=sent at=5ms..20ms
expect orders-0@2 value=c2 epoch=2
elect preferred orders-0
run 1s
expect orders-0 leader=1 epoch=2 partition-epoch=3
say again "The preferred leader already leads, so the epoch stays at 2." "Requesting another preferred election is harmless. It changes nothing and returns ELECTION_NOT_NEEDED."
focus orders-0 epochs preferred
settle
describe orders
run 20ms
