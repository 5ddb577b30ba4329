# A produce that waits for a follower is answered when its topic is deleted. The topic's settings go with it.
# Source: ReplicaManager.stopPartitions; DelayedProduce.tryComplete; TopicCommand.deleteTopic, listTopics.
cluster brokers=2
topic t assignment=1,2 min.insync.replicas=2
begin
hold b2>b1:fetch
run 1s
request produce b1 t-0 key=a timeout=120s as=waiting
run 1s
expect waiting error=waiting
delete-topic t
run until waiting error=UNKNOWN_TOPIC_OR_PARTITION
expect waiting error=UNKNOWN_TOPIC_OR_PARTITION
release all
request list-offsets b1 t-0 at=latest as=latest
delete-topic t as=again
run 1s
expect latest error=UNKNOWN_TOPIC_OR_PARTITION
print again
list-topics
topic t assignment=2,1
run 1s
describe t
