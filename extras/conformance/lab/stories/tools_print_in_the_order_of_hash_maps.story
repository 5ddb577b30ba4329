# Topics of --describe and --verify, the name of a cluster-wide default, and which of two missing brokers is named.
# Source: TopicCommand.describeTopic, ReassignPartitionsCommand.clearAllThrottles, verifyBrokerIds.
cluster brokers=3
topic orders assignment=1
topic payments assignment=1
topic audit assignment=1
topic clicks assignment=1
topic stock assignment=1
config cluster max.message.bytes=2000 flush.messages=5 as=changed
print changed
describe exclude-internal=true
reassign verify audit-0=1 orders-0=1 payments-0=1
stop b2 b3
run 12s
reassign orders-0 replicas=3,2 as=moved
print moved
