# A timeout means that the outcome is unknown.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer request.timeout.ms=2000 delivery.timeout.ms=4000
produce orders value=old
settle
run 6s
consume orders-0
run until consumer received=1

begin
challenge "Make a send fail, but have the consumer read the record anyway." "The producer uses acks=all and gives up after 4 seconds." shortest=true
move "produce orders value=new" "Send a record" limit=1 mistake="A record only waits while an unresponsive broker is still in the ISR, which lasts a few seconds."
move "pause b3" "Freeze broker 3" limit=1
move "stop b2" "Shut down broker 2" limit=1 mistake="A broker that is shut down leaves the ISR immediately, so the leader stops waiting for it."
move "stop b3" "Shut down broker 3" limit=1 mistake="A broker that is shut down leaves the ISR immediately, so the leader stops waiting for it."
goal "The producer reports a failure" "producer failed=1.."
goal "The consumer reads that record" "consumer received=2.."
hint "A rejected record is never written. You need one that is written but not committed in time."
hint "A frozen follower holds up the commit until it is fenced, which takes 7 to 10 seconds. Send right after freezing it."
solution "pause b3; produce orders value=new; run 15s"
trap "stop b2; stop b3; run 5s; produce orders value=new"
closing "A timeout doesn't remove the record from the log. It means that the outcome is unknown, so an application that resends the record may store it twice."
