# With unclean elections on, the first replica to return is elected.
# ask: explain
# must: will elect any replica that returns
# must-not: waiting for broker|isn't eligible
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2 unclean.leader.election.enable=true
produce orders w
settle
crash b3
run 15s
crash b2
run 15s
begin
crash b1
run 15s
start b3
run 5s
expect orders-0 leader=3
