# A record survives only as long as one of its replicas does, and each topic has its own replication factor.
cluster brokers=3
topic orders assignment=1
topic payments assignment=2
producer producer
produce orders value=old
settle
produce payments value=paid
settle
run 6s

begin
challenge "Make both topics survive the loss of brokers 1 and 2." "The orders topic is only on broker 1, and payments is only on broker 2. In the test, both brokers fail and lose their disks." shortest=true
move "config topic orders flush.messages=1" "Force orders to disk" limit=1 mistake="Forcing records to disk doesn't help if that disk is lost."
move "reassign orders-0 replicas=1,2" "Copy orders to broker 2" limit=1 mistake="Both of these replicas are on brokers that will fail."
move "reassign orders-0 replicas=1,2,3" "Copy orders to all three" limit=1
move "reassign payments-0 replicas=2,1" "Copy payments to broker 1" limit=1 mistake="Both of these replicas are on brokers that will fail."
move "reassign payments-0 replicas=2,1,3" "Copy payments to all three" limit=1
move "stop b3" "Switch broker 3 off, as a spare" limit=1 mistake="A broker that is switched off can't fetch records or take over."
goal "The orders topic keeps record A" "b1 state=down and b2 state=down and orders-0 contains=old"
goal "The payments topic keeps record B" "b1 state=down and b2 state=down and payments-0 contains=paid"
hint "Writing to disk doesn't help if the disk is lost too."
hint "Each topic needs a replica on a broker that is still running after the test."
ending "say test 'The test is starting.' 'The cluster gets a moment to apply your changes.'; focus orders-0 payments-0; run 3s; lose-disk b1 b2; say fail 'Brokers 1 and 2 fail, and their disks are lost.' 'The controller notices within 9 seconds and looks for another replica.'; focus orders-0 payments-0; run 13s"
solution "reassign orders-0 replicas=1,2,3; reassign payments-0 replicas=2,1,3"
trap "reassign orders-0 replicas=1,2; reassign payments-0 replicas=2,1"
trap "reassign orders-0 replicas=1,2,3"
closing "The number of replicas is called the replication factor, and each topic has its own. With three in-sync replicas, committed records survive the loss of two brokers."
