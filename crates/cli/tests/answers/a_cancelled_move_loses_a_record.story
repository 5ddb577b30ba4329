# ask: explain
# must: Record second is lost[^\n]*\n +Cancelling the reassignment removed every replica that had the record
# ask: why
# must: Cancelling the reassignment removed every replica that had the record
# must: To prevent this kind of loss, use unclean.leader.election.enable=false
# must-not: is the leader in epoch 1|No setting would have prevented
# Right answer: the cancellation removed the only replica that had the record. There is no leader, and with unclean election off
# Kafka refuses the cancellation, so that setting would have prevented the loss.
# Source: the expect line, and the same story with unclean election off, which ends with INVALID_REPLICA_ASSIGNMENT and no loss.
cluster brokers=4
topic tickets assignment=1,2 unclean.leader.election.enable=true
producer till
produce tickets first from=till
settle
begin
stop b4
run 5s
reassign tickets-0 replicas=3,4
run 5s
crash b1 b2
run 15s
produce tickets second from=till
run 2s
reassign cancel tickets-0
run 5s
expect tickets-0 leader=none
