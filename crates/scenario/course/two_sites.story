# With two sites, setting min.insync.replicas above the number of replicas at one site protects the data, but stops writes when a site is down.
cluster brokers=4 racks=a,a,b,b
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s

begin
say racks "In Kafka, a zone or a site is called a rack." "Each broker is labelled with its rack."
focus racks
challenge "Make sure that both sites have every acknowledged record." "Brokers 1 and 2 are at site a, 3 and 4 are at site b, and min.insync.replicas is 2. In the test, one broker goes down first, and then all of site b." shortest=true
move "reassign orders-0 replicas=1,3" "Keep one replica at each site" limit=1 mistake="With one replica at each site, a single restart takes out a whole site."
move "reassign orders-0 replicas=1,2,3,4" "Keep two replicas at each site" limit=1
move "config topic orders min.insync.replicas=3" "Set min.insync.replicas=3"
move "config topic orders min.insync.replicas=4" "Set min.insync.replicas=4" mistake="If every replica is required, no broker can ever be down."
goal once "A write succeeds with one broker down" "producer acknowledged=2.. and b3 state=down and b4 state=running"
goal "Nothing is acknowledged while only site a has it" "b4 state=down and producer sent=3 acknowledged=0..2" for=4s
goal never "There are always at least three replicas" "orders-0 replicas=1,3 or orders-0 removing=2 or orders-0 removing=2,4"
hint "The min.insync.replicas setting counts replicas and knows nothing about sites."
hint "It has to be more than one site can provide, but less than the total number of replicas."
ending "say test 'The test is starting.' 'The cluster gets a moment to apply your changes.'; focus racks; run 3s; stop b3; say one 'Broker 3 is shut down, and a record is sent.' 'The write needs a leader and enough in-sync replicas.'; focus racks; run 5s; produce orders value=new; run 3s"
ending "stop b4; say site 'All of site b is down, and another record is sent.' 'Only site a can store it.'; focus racks; run 5s; produce orders value=new; run 5s"
solution "reassign orders-0 replicas=1,2,3,4; config topic orders min.insync.replicas=3"
trap "config topic orders min.insync.replicas=3"
trap "reassign orders-0 replicas=1,2,3,4; config topic orders min.insync.replicas=4"
closing "With two sites, you have to choose between durability and availability. Setting min.insync.replicas=3 keeps every record at both sites, but stops writes with acks=all when one site is down. To get both, you need a third site."
