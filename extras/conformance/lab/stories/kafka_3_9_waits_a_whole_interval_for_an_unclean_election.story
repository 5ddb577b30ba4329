# The interval begins when the partition loses its leader, and not when the controller starts.
cluster brokers=2 kafka=3.9 unclean.leader.election.interval.ms=50000
topic t assignment=1,2
stop b2
# Wait: {"until":"time","for_ms":28000}
run 28s
stop b1
settle
start b2
settle
config topic t unclean.leader.election.enable=true
# Wait: {"until":"time","for_ms":32000}
run 32s
expect t-0 leader=none
# Wait: {"until":"time","for_ms":22000}
run 22s
expect t-0 leader=2
