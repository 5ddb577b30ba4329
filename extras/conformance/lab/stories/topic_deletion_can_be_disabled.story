# With delete.topic.enable=false the controller refuses, and the topic stays.
# Source: ControllerApis.deleteTopics.
cluster brokers=1 delete.topic.enable=false
topic t assignment=1
begin
delete-topic t as=refused
run 1s
print refused
expect refused error=TOPIC_DELETION_DISABLED
expect t-0 leader=1
list-topics
