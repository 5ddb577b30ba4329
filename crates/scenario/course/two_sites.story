# With two sites, a minimum above the copies of one site keeps the data and stops the writes.
cluster brokers=4 racks=a,a,b,b
topic orders assignment=1,2,3,4 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s

begin
say racks "Kafka calls a zone or a site a rack." "Each broker shows its own."
focus racks
challenge "Make sure that both sites have every acknowledged record." "Brokers 1 and 2 are at site a, 3 and 4 at site b, and min.insync.replicas is 2. In the test, first one broker is away, and then all of site b." shortest=true
move "config topic orders min.insync.replicas=1" "Set min.insync.replicas=1"
move "config topic orders min.insync.replicas=3" "Set min.insync.replicas=3"
move "config topic orders min.insync.replicas=4" "Set min.insync.replicas=4"
goal once "A write succeeds with one broker away" "producer acknowledged=2.. and b4 state=down and b3 state=running"
goal "Nothing is acknowledged that only site a has" "b3 state=down and producer sent=3 acknowledged=0..2" for=4s
hint "min.insync.replicas counts replicas, and knows nothing of sites."
hint "It has to be more than one site can provide, and less than all four."
ending "say test 'The test begins.' 'The cluster gets a moment to carry out your changes.'; focus racks; run 1s; stop b4; say one 'Broker 4 is shut down, and a record is sent.' 'Three replicas are left in sync.'; focus racks; run 5s; produce orders value=new; run 3s"
ending "stop b3; say site 'All of site b is away, and another record is sent.' 'Only the two replicas of site a are in sync.'; focus racks; run 5s; produce orders value=new; run 5s"
solution "config topic orders min.insync.replicas=3"
trap "config topic orders min.insync.replicas=4"
closing "With two sites you have to choose: a minimum of 3 keeps every record at both, and stops writes when one site is away. To have both, you need a third site."
