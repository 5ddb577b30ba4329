# Replicas that can lose power together need their records on disk.
cluster brokers=4 racks=a,a,a,b
topic orders assignment=1 min.insync.replicas=1 flush.messages=1000000
producer producer
produce orders value=old
settle
run 1s

begin
say start "This is your design." "Record A has been acknowledged."
focus racks disks
design "Survive a power cut in the whole building." "Site a (rack a in the picture) may lose power or one of its disks. Keep every acknowledged record, and keep accepting writes while broker 1 is shut down. A write needs at least min.insync.replicas replicas in sync." budget=4 presses=3 closing="Replicas only protect records in memory if they don't lose power together. If they can, every write has to wait for the disks."
option "Replica sites" "a" assignment=1 cost=1
option "Replica sites" "a a" assignment=1,2 cost=2
option "Replica sites" "a a a" assignment=1,2,3 cost=3
option "Replica sites" "a a b" assignment=1,2,4 cost=5
option "min.insync.replicas" "1" min.insync.replicas=1
option "min.insync.replicas" "2" min.insync.replicas=2
option "min.insync.replicas" "3" min.insync.replicas=3
option "Flush to disk" "later" flush.messages=1000000
option "Flush to disk" "every record" flush.messages=1 cost=1
verb "A record is sent." "produce orders value=new; run until producer acknowledged=2 max=10s" if="b2 state=running"
verb "Broker 1 is shut down." "stop b1; run 5s" if="b2 state=running"
verb "Site a loses power and restarts." "power-loss rack=a; run 12s; start rack=a; run 8s" group=disaster
verb "Broker 2 loses its disk." "lose-disk b2; run 12s" group=disaster
when "producer lost=1.." "An acknowledged record is lost." fails=true
when "producer sent=2 acknowledged=1" "Writes have stopped." fails=true
