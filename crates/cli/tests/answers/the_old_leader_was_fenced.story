# ask: why
# must: Broker 1 was fenced .* because the controller hadn't received a heartbeat
# must-not: hasn't fetched yet
# Right answer: the controller removed broker 1 from the ISR, and a fenced broker cannot rejoin even if it fetches. The steps should say so, as they do for a follower.
# Source: ReplicationControlManager.handleBrokerFenced and handleBrokerShutdown; Partition.isReplicaIsrEligible; and explain on this story.
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
producer till
produce tickets first from=till
settle
begin
crash b1
run 15s
