# The replica order determines the preferred leader, but only an election moves leadership.
cluster brokers=3 auto.leader.rebalance.enable=false
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s

begin
challenge "Make broker 3 the leader without stopping anything." "The assignment is 1, 2, 3. Automatic leader rebalancing is turned off." shortest=true
move "stop b1" "Shut down broker 1" limit=1 mistake="Leadership can also move while every broker keeps running."
move "reassign orders-0 replicas=2,3,1" "Reassign to 2, 3, 1" mistake="The preferred leader is the first broker in the list, which here is broker 2."
move "reassign orders-0 replicas=3,1,2" "Reassign to 3, 1, 2"
move "elect preferred orders-0" "Elect the preferred leader" mistake="The election picks whichever broker is first in the list at that moment."
move "elect unclean orders-0" "Force an unclean election" mistake="An unclean election needs a partition with no leader, and a replica that is running."
goal "Broker 3 is the leader" "orders-0 leader=3"
goal "All three replicas end up in sync" "orders-0 isr-size=3"
goal never "Every broker keeps running" "b1 state=stopping or b1 state=down"
hint "The first broker in the assignment is the preferred leader."
hint "Reordering the replicas changes the preferred leader. It takes an election to change the actual leader."
solution "reassign orders-0 replicas=3,1,2; run 1s; elect preferred orders-0; run 1s"
trap "reassign orders-0 replicas=3,1,2"
closing "Reordering the same replicas doesn't copy any data or change the leader. A preferred election then hands leadership to the first replica, if it is in sync."
