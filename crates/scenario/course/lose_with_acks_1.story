# A leader that is cut off goes on acknowledging.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer acks=1
produce orders value=old
settle
run 6s

begin
challenge "Make Kafka lose a record that it has acknowledged." "The producer uses acks=1. An isolated broker reaches neither brokers nor the controller, but clients still reach it." shortest=true
move "produce orders value=new" "Send a record" limit=1
move "crash b1" "Crash broker 1" limit=1
move "isolate b1" "Isolate broker 1" limit=1
move "isolate b2" "Isolate broker 2" limit=1
goal "The producer is told that a new record is written" "producer acknowledged=2.."
goal "Another leader goes on without it" "producer lost=1.."
goal "No broker has crashed" "not b1 state=down"
hint "With acks=1 the leader answers before any follower has the record."
hint "The followers fetch within a millisecond, unless they cannot reach the leader."
hint "Isolate the leader, send at once, and wait for the election."
solution "isolate b1; produce orders value=new; run 15s"
trap "produce orders value=new; run 100ms; crash b1"
closing "A leader that is cut off goes on acknowledging with acks=1, while another is elected without those records. With acks=all the producer would have waited, and then sent the record to the new leader."
