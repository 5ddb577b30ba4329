# A leader that acknowledges writes on its own loses its newest records if it crashes or is cut off.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer acks=1
produce orders value=old
settle
slow b1-b2 by=300ms where=wire
slow b1-b3 by=300ms where=wire
run 6s

begin
challenge "Make Kafka lose a record that it has acknowledged." "The producer uses acks=1, and the followers are 0.3 seconds away. The timing of your moves matters. Only clients can reach an isolated broker." shortest=true
move "produce orders value=new" "Send a record" limit=2
move "crash b1" "Crash broker 1" limit=1 mistake="A crash only loses a record that the leader has acknowledged, and that hasn't left it yet."
move "crash b2" "Crash broker 2" limit=1 mistake="The leader and the other follower still get the record."
move "isolate b1" "Isolate broker 1" limit=1 mistake="The record is only at risk after the leader has acknowledged it and before a follower has it."
move "isolate b2" "Isolate broker 2" limit=1 mistake="The leader and the other follower still get the record."
goal "A new record is acknowledged" "producer acknowledged=2.."
goal "Another leader takes over without it" "producer lost=1.."
goal never "Both followers stay up" "b2 state=down"
hint "With acks=1, the leader responds before any follower has the record."
hint "A leader can't push. A record stays on it until a fetch arrives, but once the record has left, a crash can't stop it."
hint "Send, and wait 100 ms. If the record is still on the leader alone, crash the leader. If it has left, send another, wait 100 ms, and then crash the leader."
solution "produce orders value=new; run 100ms; crash b1; run 15s"
trap "produce orders value=new; run 1s; crash b1"
closing "With acks=1, a leader that crashes takes with it the records that no follower has asked for yet, and one that is cut off keeps acknowledging writes. With acks=all, the producer would have retried, and reported a failure if it never reached the new leader."
