# An unclean election gives up committed records to get a leader.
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
consume orders-0
run until consumer received=2
run 10s

begin
challenge "Lose a record that the consumer has already read." "Broker 3 is down and has missed record B. An unclean election lets any live replica become the leader, but it has no effect while the partition still has one." shortest=true
move "crash b1" "Crash broker 1" limit=1
move "crash b2" "Crash broker 2" limit=1
move "isolate b3" "Isolate broker 3" limit=1 mistake="The controller can only elect a broker that it hears from."
move "start b3" "Start broker 3" limit=1 mistake="As long as there is a leader, broker 3 fetches the record it missed."
move "elect unclean orders-0" "Force an unclean election" mistake="An unclean election needs a partition with no leader, and a replica that is running."
goal "Broker 3 is the leader" "orders-0 leader=3"
goal "A record that was read is lost" "consumer read-then-lost=1.."
hint "Broker 3 must not get the chance to fetch B."
hint "The election only works when the partition has no leader and broker 3 is up."
hint "Crash brokers 1 and 2, start broker 3, wait 15 seconds, and then force the election."
solution "crash b1; crash b2; start b3; run 15s; elect unclean orders-0; run 2s"
trap "start b3; run 5s; crash b1; crash b2; run 15s; elect unclean orders-0"
closing "An unclean election brings the partition back at the cost of committed records. By default, Kafka waits for a replica that has all of them."
