# ask: why shop
# must: According to its metadata, broker 2 was the leader in epoch 1
# must-not: didn't know of one
# A broker without a replica names the leader from its metadata. Source: KafkaApis.getCurrentLeader.
cluster brokers=4
topic parcels assignment=1,2,3
producer shop
begin
produce parcels A from=shop
settle
reassign parcels-0 replicas=2,3,4
run 5s
produce parcels B from=shop
run 1s
