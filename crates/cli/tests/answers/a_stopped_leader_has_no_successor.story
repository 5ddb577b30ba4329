# ask: explain
# must: No available replica is known to have every committed record
# must-not: no leadership to move
# Right answer: the broker was the leader, and no other replica was in sync to take over. The fencing came afterwards.
# Source: the order of events in this run; BrokerHeartbeatManager.calculateNextBrokerState moves leaders before it fences.
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
producer till
produce tickets first from=till
settle
begin
stop b2
run 5s
stop b3
run 5s
stop b1
run 5s
