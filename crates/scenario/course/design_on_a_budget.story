# Two replicas can keep every acknowledged record, as long as writes are allowed to stop.
cluster brokers=3
topic orders assignment=1 min.insync.replicas=1 unclean.leader.election.enable=true
producer producer acks=1
produce orders value=old
settle
run 1s

begin
say start "This is your design." "Record A has been acknowledged."
design "Keep every acknowledged record, using at most two replicas." "Brokers may be cut off or shut down, and one disk may be lost. Writes are allowed to stop." budget=2 presses=3 closing="Two replicas are enough to keep a record, as long as every write waits for both and a stale replica can't be elected. The third replica is what lets writes continue."
option "Replicas" "1" assignment=1 cost=1
option "Replicas" "2" assignment=1,2 cost=2
option "Replicas" "3" assignment=1,2,3 cost=3
option "min.insync.replicas" "1" min.insync.replicas=1
option "min.insync.replicas" "2" min.insync.replicas=2
option "acks" "1" acks=1
option "acks" "all" acks=all
option "Unclean election" "allowed" unclean.leader.election.enable=true
option "Unclean election" "forbidden" unclean.leader.election.enable=false
verb "A record is sent." "produce orders value=new; run until producer acknowledged=2 max=10s"
verb "Broker 1 is cut off from the cluster." "isolate b1; run 12s"
verb "Broker 2 is shut down." "stop b2; run 5s"
verb "Broker 1 loses its disk and restarts empty." "lose-disk b1; run 12s; start b1; run 5s"
when "producer lost=1.." "An acknowledged record is lost." fails=true
