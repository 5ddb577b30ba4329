# Unregistering takes the broker out of the ISR, so another replica leads. The broker registers again when it restarts.
# Source: ReplicationControlManager.handleBrokerUnregistered.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
produce t A
settle
begin
unregister b1
run 10s
produce t B
run 40s
expect t-0 leader=2 isr=2,3
crash b1
start b1
run 30s
expect t-0 isr=1,2,3 log=A,B
