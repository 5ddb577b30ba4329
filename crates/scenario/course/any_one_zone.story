# Replicas only protect against a zone failure if they are in different zones.
cluster brokers=6 racks=a,a,b,b,c,c
topic orders assignment=1,2,3 min.insync.replicas=3
producer producer
produce orders value=old
settle
run 6s

begin
say racks "In Kafka, a zone or a site is called a rack." "Each broker is labelled with its rack."
focus racks
challenge "Make writes survive the loss of any zone." "Brokers 1 and 2 are in zone a, 3 and 4 in zone b, 5 and 6 in zone c. The topic has min.insync.replicas=3. In the test, each zone fails in turn." shortest=true
move "reassign orders-0 replicas=1,3" "Use brokers 1, 3" limit=1 mistake="With only two replicas, losing a zone leaves just one."
move "reassign orders-0 replicas=1,2,5" "Use brokers 1, 2, 5" mistake="Two of these replicas are in the same zone, so they fail together."
move "reassign orders-0 replicas=2,4,5" "Use brokers 2, 4, 5"
move "reassign orders-0 replicas=2,3,4" "Use brokers 2, 3, 4" mistake="Two of these replicas are in the same zone, so they fail together."
move "config topic orders unclean.leader.election.enable=true" "Allow unclean elections" limit=1 mistake="An unclean election can provide a leader, but not more in-sync replicas."
move "config topic orders min.insync.replicas=2" "Set min.insync.replicas=2" limit=1
goal once "A write succeeds without zone a" "producer acknowledged=2.. and b1 state=down"
goal once "A write succeeds without zone b" "producer acknowledged=3.. and b3 state=down"
goal once "A write succeeds without zone c" "producer acknowledged=4.. and b5 state=down"
goal never "There are always three replicas" "orders-0 replicas=1,3 or orders-0 removing=2 or orders-0 removing=2,4 or orders-0 removing=2,5 or orders-0 removing=2,4,5"
hint "No zone should hold two of the three replicas."
hint "When a zone fails, two replicas are left. Is that enough for this topic?"
ending "say test 'The test is starting.' 'The cluster gets a moment to apply your changes.'; focus racks; run 3s"
ending "crash b1 b2; say zone-a 'Zone a fails, and a record is sent.' 'The write needs a leader and enough in-sync replicas.'; focus racks; produce orders value=new; run 14s; start b1 b2; run 5s"
ending "crash b3 b4; say zone-b 'Zone b fails, and a record is sent.' 'The write needs a leader and enough in-sync replicas.'; focus racks; produce orders value=new; run 14s; start b3 b4; run 5s"
ending "crash b5 b6; say zone-c 'Zone c fails, and a record is sent.' 'The write needs a leader and enough in-sync replicas.'; focus racks; produce orders value=new; run 14s"
solution "reassign orders-0 replicas=2,4,5; config topic orders min.insync.replicas=2"
trap "reassign orders-0 replicas=2,4,5"
trap "reassign orders-0 replicas=2,3,4; config topic orders min.insync.replicas=2"
closing "Put each replica in a different zone, and set min.insync.replicas to one less than the number of replicas. If every broker has broker.rack set, Kafka spreads the replicas of new topics across zones automatically."
