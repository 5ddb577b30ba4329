# The eligible leader replicas are the ones known to have every committed record.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s
stop b3
run until b3 state=down
produce orders value=new
settle
stop b2
run until b2 state=down
power-loss b1
run until orders-0 leader=none

begin
challenge "Restore writes by starting only one broker." "Broker 3 was shut down first, and then broker 2. Broker 1 was the leader until it lost power. The topic has min.insync.replicas=2." shortest=true
move "config topic orders min.insync.replicas=1" "Set min.insync.replicas=1" limit=1 mistake="Changing min.insync.replicas empties the list of eligible leader replicas, so wait until there is a leader."
move "start b1" "Start broker 1" limit=1 mistake="Broker 1 lost power, so the controller no longer trusts its log."
move "start b2" "Start broker 2" limit=1
move "start b3" "Start broker 3" limit=1 mistake="Broker 3 left before record B was committed, so it can't be elected."
goal "A leader has both records" "orders-0 log=old,new"
goal "It accepts writes with acks=all" "b1 AtMinIsrPartitionCount=1 or b2 AtMinIsrPartitionCount=1 or b3 AtMinIsrPartitionCount=1"
goal never "Only one broker is started" "not b1 state=down and not b2 state=down or not b1 state=down and not b3 state=down or not b2 state=down and not b3 state=down"
hint "The last leader isn't always the best choice. What did the power cut do to its log?"
hint "Nothing could be committed after broker 2 left, because there were too few in-sync replicas."
hint "Changing min.insync.replicas makes the controller forget which replicas are eligible, so change it last."
solution "start b2; run 5s; config topic orders min.insync.replicas=1; run 1s"
trap "config topic orders min.insync.replicas=1; run 1s; start b2"
trap "start b1"
trap "start b3"
closing "A replica that leaves as the ISR falls below its minimum size has every committed record, so it stays an eligible leader replica (ELR). It loses that status after an unclean shutdown, or when min.insync.replicas is changed."
