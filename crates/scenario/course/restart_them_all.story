# Restart the next broker when every replica is in sync, not just when the process is up.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s
hold-replica b3
run 1s
produce orders value=old
run until orders-0 isr=1,2
settle

begin
challenge "Restart all three brokers without ever stopping writes." "Writes need two in-sync replicas. Broker 3 is running, but a throttle keeps it from fetching."
move "release-replica b3" "Lift the throttle on broker 3" limit=1
move "crash b1" "Crash broker 1, to save time" limit=1 mistake="After a crash, the partition waits several seconds for a new leader. A clean shutdown hands over leadership first."
move "stop b1" "Shut down broker 1" mistake="You can only stop a broker while the other two are in sync."
move "stop b2" "Shut down broker 2" mistake="You can only stop a broker while the other two are in sync."
move "stop b3" "Shut down broker 3" mistake="You can only stop a broker while the other two are in sync."
move "start b1" "Start broker 1"
move "start b2" "Start broker 2"
move "start b3" "Start broker 3"
goal "Broker 1 has been restarted" "b1 restarts=1.."
goal "Broker 2 has been restarted" "b2 restarts=1.."
goal "Broker 3 has been restarted" "b3 restarts=1.."
goal "All three are in sync" "orders-0 isr-size=3"
goal never "Writes never stop" "orders-0 isr-size=0..1 or b1 state=down and orders-0 isr=1,2,3 or b1 state=down and orders-0 isr=1,2 or b1 state=down and orders-0 isr=1,3"
hint "Look at the ISR, not at which brokers are running."
hint "Let broker 3 catch up first. Then restart one broker at a time, and only move on when all three are back in sync."
solution "release-replica b3; run 2s"
solution "stop b1; run 5s; start b1; run 10s"
solution "stop b2; run 5s; start b2; run 10s"
solution "stop b3; run 5s; start b3; run 10s"
trap "stop b1; run 5s; start b1; run 5s; release-replica b3"
trap "release-replica b3; run 2s; crash b1"
closing "A running broker isn't necessarily in sync. Before each step of a rolling restart, wait until UnderReplicatedPartitions is 0."
