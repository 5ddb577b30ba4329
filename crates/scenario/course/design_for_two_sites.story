# Every acknowledged record has to be at both sites, with one broker to spare.
cluster brokers=4 racks=a,a,b,b
topic orders assignment=1,2 min.insync.replicas=1
producer producer acks=all
produce orders value=old
settle
run 1s

begin
say start "This is your design." "Record A has been acknowledged."
focus racks
design "Lose nothing when a site burns down." "A site (a rack in the picture) may be cut off before the fire. Writes can stop in that case, but they must continue while a single broker is shut down." budget=4 presses=3 closing="The minimum ISR size has to be larger than the number of replicas at any one site, but smaller than the total. With two sites, that takes four replicas."
option "Replica sites" "a a" assignment=1,2 cost=2
option "Replica sites" "a b" assignment=1,3 cost=2
option "Replica sites" "a a b" assignment=1,2,3 cost=3
option "Replica sites" "a a b b" assignment=1,2,3,4 cost=4
option "min.insync.replicas" "1" min.insync.replicas=1
option "min.insync.replicas" "2" min.insync.replicas=2
option "min.insync.replicas" "3" min.insync.replicas=3
option "min.insync.replicas" "4" min.insync.replicas=4
option "acks" "1" acks=1
option "acks" "all" acks=all
verb "Broker 1 is shut down." "stop b1; run 5s" group=trouble if="producer sent=1 and b2 state=running and b4 state=running"
verb "Broker 3 is shut down." "stop b3; run 5s" group=trouble if="producer sent=1 and b2 state=running and b4 state=running"
verb "Site a is cut off." "isolate rack=a; run 12s" group=trouble if="b2 state=running and b4 state=running"
verb "Site b is cut off." "isolate rack=b; run 12s" group=trouble if="b2 state=running and b4 state=running"
verb "A record is sent." "produce orders value=new; run until producer acknowledged=2 max=10s" if="not b2 state=down and not b4 state=down"
verb "Site a burns down." "lose-disk rack=a; run 12s" group=fire
verb "Site b burns down." "lose-disk rack=b; run 12s" group=fire
when "producer lost=1.." "An acknowledged record is lost." fails=true
when "producer sent=2 acknowledged=1 and b1 state=down and b2 state=running or producer sent=2 acknowledged=1 and b3 state=down and b4 state=running" "Writes have stopped." fails=true
