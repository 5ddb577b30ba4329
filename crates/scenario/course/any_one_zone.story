# Copies count by the zones that they are in.
cluster brokers=6 racks=a,a,b,b,c,c
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer
produce orders value=old
settle
run 6s

begin
say racks "Kafka calls a zone or a site a rack." "Each broker shows its own."
focus racks
challenge "Place three copies so that writes survive the loss of any zone." "Brokers 1 and 2 are in zone a, 3 and 4 in zone b, 5 and 6 in zone c. In the test, each zone fails in turn." shortest=true
move "reassign orders-0 replicas=1,2,5" "Use brokers 1, 2, 5"
move "reassign orders-0 replicas=1,3,4" "Use brokers 1, 3, 4"
move "reassign orders-0 replicas=2,4,5" "Use brokers 2, 4, 5"
move "reassign orders-0 replicas=2,5,6" "Use brokers 2, 5, 6"
goal once "A write succeeds without zone a" "producer acknowledged=2.. and b1 state=down"
goal once "A write succeeds without zone b" "producer acknowledged=3.. and b3 state=down"
goal once "A write succeeds without zone c" "producer acknowledged=4.. and b5 state=down"
hint "Writes need two replicas in sync, so no zone may hold two of the three."
ending "say test 'The test begins.' 'The cluster gets a moment to carry out your changes.'; focus racks; run 3s"
ending "crash b1 b2; say zone-a 'Zone a fails, and a record is sent.' 'It needs a leader and two replicas in sync.'; focus racks; produce orders value=new; run 14s; start b1 b2; run 5s"
ending "crash b3 b4; say zone-b 'Zone b fails, and a record is sent.' 'It needs a leader and two replicas in sync.'; focus racks; produce orders value=new; run 14s; start b3 b4; run 5s"
ending "crash b5 b6; say zone-c 'Zone c fails, and a record is sent.' 'It needs a leader and two replicas in sync.'; focus racks; produce orders value=new; run 14s"
solution "reassign orders-0 replicas=2,4,5"
trap "reassign orders-0 replicas=1,3,4"
closing "Two copies in one zone fail together. If each broker has broker.rack set, Kafka spreads the replicas of new topics over the zones by itself."
