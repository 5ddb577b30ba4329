# A zone may fail while a broker is being restarted.
cluster brokers=6 racks=a,a,b,b,c,c
topic orders assignment=1,3,5 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 1s

begin
say start "This is your design." "Record A has been acknowledged."
focus racks
design "Keep writing when a zone fails during maintenance." "One broker may be shut down, and one zone may fail. After the write, one disk may be lost." budget=5 presses=4 closing="Count the replicas that are left in the worst case. Three replicas in three zones survive a zone failure or a restart, but to survive both at once, two replicas have to remain."
option "Replica zones" "a b c" assignment=1,3,5 cost=3
option "Replica zones" "a a b c" assignment=1,2,3,5 cost=4
option "Replica zones" "a a b b" assignment=1,2,3,4 cost=4
option "Replica zones" "a a b b c" assignment=1,2,3,4,5 cost=5
option "Replica zones" "a a b b c c" assignment=1,2,3,4,5,6 cost=6
option "min.insync.replicas" "1" min.insync.replicas=1
option "min.insync.replicas" "2" min.insync.replicas=2
option "min.insync.replicas" "3" min.insync.replicas=3
verb "Broker 1 is shut down." "stop b1; run 5s" group=maintenance if="producer sent=1 and c1 FencedBrokerCount=0"
verb "Broker 3 is shut down." "stop b3; run 5s" group=maintenance if="producer sent=1 and c1 FencedBrokerCount=0"
verb "Broker 5 is shut down." "stop b5; run 5s" group=maintenance if="producer sent=1 and c1 FencedBrokerCount=0"
verb "Zone a fails." "crash rack=a; run 12s" group=zone if="producer sent=1"
verb "Zone b fails." "crash rack=b; run 12s" group=zone if="producer sent=1"
verb "Zone c fails." "crash rack=c; run 12s" group=zone if="producer sent=1"
verb "A record is sent." "produce orders value=new; run until producer acknowledged=2 max=10s"
verb "Broker 1 loses its disk." "lose-disk b1; run 12s" group=disk if="producer sent=2 and b1 state=running"
verb "Broker 3 loses its disk." "lose-disk b3; run 12s" group=disk if="producer sent=2 and b3 state=running"
verb "Broker 5 loses its disk." "lose-disk b5; run 12s" group=disk if="producer sent=2 and b5 state=running"
verb "Broker 2 loses its disk." "lose-disk b2; run 12s" group=disk if="producer sent=2 and b2 state=running"
verb "Broker 4 loses its disk." "lose-disk b4; run 12s" group=disk if="producer sent=2 and b4 state=running"
when "producer lost=1.." "An acknowledged record is lost." fails=true
when "producer sent=2 acknowledged=1" "Writes have stopped." fails=true
