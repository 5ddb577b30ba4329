# Before 4.0 a fenced broker has no session, so a restart need not wait for one to end.
# Source: BrokerHeartbeatManager.hasValidSession of 3.9.
cluster brokers=2 kafka=3.9
topic t assignment=1,2
stop b2
run until b2 state=down
start b2
run until b2 state=running max=3s
