# A record survives only as long as one copy does.
cluster brokers=3
topic orders assignment=1
producer producer
produce orders value=old
settle
run 6s

begin
challenge "Make record A survive the loss of brokers 1 and 2." "Only broker 1 has it now. Prepare, then put it to the test: both brokers will fail, and their disks with them." shortest=true
move "config topic orders flush.messages=1" "Force every record to disk" limit=1
move "reassign orders-0 replicas=1,2" "Keep copies on brokers 1 and 2" limit=1
move "reassign orders-0 replicas=1,2,3" "Keep copies on all three" limit=1
goal "Brokers 1 and 2 are gone" "b1 state=down and b2 state=down"
goal "A leader still has record A" "b1 state=down and b2 state=down and orders-0 contains=old"
hint "A disk does not help if it is lost too."
hint "To survive the loss of two brokers, a partition needs three copies."
ending "say test 'The test begins.' 'The cluster gets a moment to carry out your changes.'; run 3s; lose-disk b1 b2; say fail 'Brokers 1 and 2 fail, and their disks are lost.' 'The controller notices within 9 seconds, and looks for another copy.'; run 13s"
solution "reassign orders-0 replicas=1,2,3"
trap "reassign orders-0 replicas=1,2"
trap "config topic orders flush.messages=1"
closing "The number of copies is called the replication factor. With three in sync, committed records survive the loss of two brokers. Each copy costs its share of disk and network."
