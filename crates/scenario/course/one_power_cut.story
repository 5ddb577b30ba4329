# After two crashes, the controller falls back on the last leader, even if that broker has lost power.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2 flush.messages=1
producer producer
produce orders value=first
settle
config topic orders flush.messages=1000000
settle
produce orders value=old
settle
run 6s

begin
draw all disks
challenge "Lose record B with only one power cut." "Record B was written with acks=all and min.insync.replicas=2. All three brokers have it in memory, and only record A is on disk."
move "crash b2" "Crash broker 2" limit=1 mistake="Both followers have to drop out of the ISR while broker 1 is still the leader."
move "crash b3" "Crash broker 3" limit=1 mistake="Both followers have to drop out of the ISR while broker 1 is still the leader."
move "stop b2" "Shut down broker 2" limit=1 mistake="If the last follower to leave the ISR shuts down cleanly, it stays eligible for election."
move "power-loss b1" "Cut the power to broker 1" limit=1 mistake="Broker 1 has to be the last leader. Otherwise a follower that is still in the ISR takes over, and that follower has B."
move "lose-disk b1" "Destroy the disk on broker 1" limit=1 mistake="Losing a disk also loses the flushed record A, and it doesn't affect the other copies of B."
move "start b1 b2 b3" "Start all three" limit=1
goal "An acknowledged record is lost and stays lost" "producer lost=1.." for=100ms
goal never "Every broker keeps record A" "not b1.orders-0 contains=first"
hint "The controller can't tell a crash from a power cut. If it can't trust any replica, it elects the last leader."
hint "Crash both followers and wait until broker 1 is alone in the ISR. Then cut its power and start all three brokers."
solution "crash b2; crash b3; run 20s; power-loss b1; start b1 b2 b3; run 20s"
trap "power-loss b1; run 20s; crash b2; crash b3; run 20s; start b1 b2 b3"
trap "crash b3; run 20s; stop b2; run 20s; power-loss b1; run 20s; start b1 b2 b3"
closing "Two brokers still had B, but the controller couldn't trust either of them. It elected the last leader, and they truncated their logs to match. If the last follower had been shut down cleanly, it would have been elected instead."
