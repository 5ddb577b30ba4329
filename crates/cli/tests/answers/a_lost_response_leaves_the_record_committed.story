# ask: explain
# must: is committed, but the producer doesn't know that yet.\s+No response arrived
# must-not: (?s)is committed, but.*(has reached a follower|Followers fetch it)
# Right answer: the record is committed and readable from before the response is lost. The producer waits to retry, not for followers.
# Source: the high watermark in this run, which the expect line checks. Kafka answers acks=all only after the commit (Partition.checkEnoughReplicasReachOffset).
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
producer till
produce tickets first from=till
settle
begin
lose b1>till
produce tickets second from=till
run 50ms
expect tickets-0 hw=2
run 2s
