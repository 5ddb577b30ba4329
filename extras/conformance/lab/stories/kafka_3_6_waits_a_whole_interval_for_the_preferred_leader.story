# The interval begins when another replica leads, and not when the controller starts.
# Lab: auto.leader.rebalance.enable=true
cluster brokers=2 kafka=3.6 leader.imbalance.check.interval.seconds=50
topic t assignment=1,2
# Wait: {"until":"time","for_ms":28000}
run 28s
stop b1
settle
start b1
# Wait: {"until":"time","for_ms":32000}
run 32s
expect t-0 leader=2 isr=1,2
# Wait: {"until":"time","for_ms":22000}
run 22s
expect t-0 leader=1
