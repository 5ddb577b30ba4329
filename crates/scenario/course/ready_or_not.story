# A broker that has just started may still have a backlog to copy, and one that was killed has to recover its log first.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer linger.ms=0
produce orders value=order-{n} count=4 size=1MB
settle
stop b3
run until b3 state=down
produce orders value=order-{n} first=4 count=3 size=1MB
run 10s
bandwidth b2 100KB/s only=disk
bandwidth b3 500KB/s only=network
start b3
run until b3 state=running

begin
challenge "Restart broker 2 within 45 seconds, without stopping writes." "Broker 3 has just been restarted, and its port is open. Writes need two in-sync replicas. Broker 2 has a slow disk."
move "stop b2" "Shut down broker 2" limit=1 mistake="An open port doesn't mean that broker 3 is in sync."
move "crash b2" "Crash broker 2" limit=1 mistake="After a crash, a broker has to check its logs, which takes a long time on a slow disk."
move "start b2" "Start broker 2"
goal "Broker 2 has been restarted" "b2 restarts=1.."
goal "All three are in sync" "orders-0 isr-size=3 and b2 state=running"
goal never "At least two running replicas are always in sync" "orders-0 isr-size=0..1 or b2 state=down and orders-0 isr=1,2"
goal never "It takes at most 45 seconds" "time at=45s.."
hint "Broker 3 is running, but is it in sync yet?"
hint "After a crash, a broker rereads its log before it serves requests again."
solution "run 10s; stop b2; run 5s; start b2; run 10s"
trap "stop b2; run 5s; start b2"
trap "run 10s; crash b2; start b2"
closing "Wait until the previous broker is in sync, not just until its port is open. Then shut the next one down cleanly, so that it doesn't need log recovery."
