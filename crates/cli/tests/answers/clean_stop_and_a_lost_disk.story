# Broker 2 stopped cleanly, and its marker of that was lost with the disk. Broker 1 crashed. Both drop out of the ELR.
# Source: ReplicationControlManager.handleBrokerShutdown; KIP-966.
# ask: explain
# must: Broker 2 dropped out of the ELR of t-0\.
# must: Broker 1 dropped out of the ELR of t-0 because it had not shut down cleanly
# must-not: Broker 2 is back, but isn't eligible to be leader.\s+It didn't shut down cleanly
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
produce t a
settle
stop b3
run 4s
stop b2
run 4s
crash b1
run 12s
lose-disk b2
begin
start b2
run 5s
start b1
run 5s
