# After a kill another controller is active in 1.8 to 3.5 s. Writes and tools succeed across the gap.
# Source: observed on 4.3.1.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
crash active
request produce b1 t-0 value=a acks=all as=write
topic u assignment=1 as=creation
run 1s
expect write error=NONE
expect creation error=waiting
describe t
expect printed-line "\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr: "
run until quorum state=active
expect time at=1.8s..3.5s
expect quorum epoch=2..3
settle
expect creation error=NONE
start c1
settle
expect c1 role=follower GlobalTopicCount=2 ActiveControllerCount=0
