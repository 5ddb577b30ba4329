# Kafka never replaces a replica automatically. That takes a reassignment.
cluster brokers=4
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s
lose-disk b2 b3
run until orders-0 isr=1
run 1s

begin
challenge "Get a new record onto two brokers again." "Brokers 2 and 3 are gone for good, so writes with acks=all are rejected. Broker 4 is running, but has no replicas." shortest=true
move "produce orders value=new" "Send a record" limit=1
move "config topic orders min.insync.replicas=1" "Set min.insync.replicas=1" limit=1 mistake="Lowering min.insync.replicas lets writes through, but it doesn't add a replica."
move "elect preferred orders-0" "Elect the preferred leader" limit=1 mistake="The partition already has a leader. What it needs is a second replica."
move "reassign orders-0 replicas=1,4" "Reassign to 1, 4" limit=1
goal "A new record is acknowledged" "producer acknowledged=2.."
goal "Two brokers have it" "b1.orders-0 contains=new and b4.orders-0 contains=new"
goal never "Writes always need two replicas" "b1 AtMinIsrPartitionCount=1 and orders-0 isr-size=1 or b1 AtMinIsrPartitionCount=0 UnderMinIsrPartitionCount=0"
hint "Waiting won't help, because Kafka never moves a replica to another broker on its own."
hint "Give broker 4 a replica. It joins the ISR once it has caught up."
solution "reassign orders-0 replicas=1,4; run 2s; produce orders value=new; run 2s"
trap "config topic orders min.insync.replicas=1; run 1s; produce orders value=new"
closing "Only a reassignment replaces a lost replica. Lowering min.insync.replicas also restores writes, but leaves each record on a single broker."
