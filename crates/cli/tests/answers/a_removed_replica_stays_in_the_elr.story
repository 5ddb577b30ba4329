# ask: explain
# must: waiting for broker 2, which is still in the ELR but has no replica any more
# must-not: waiting for an eligible replica
# ask: why orders-0
# must: so broker 2 has no replica of it
# must-not: known to have every committed record
# The replication factor is lowered to 1, below a minimum ISR of 2. Then the only replica crashes and returns.
# Source: observed on Kafka 4.3.1. Broker 2 stays in the ELR although its replica is gone, so the partition has no leader.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders A
settle
begin
reassign plan orders-0=1,2
settle
reassign plan orders-0=1
settle
crash b1
run 15s
start b1
run 15s
settle
expect orders-0 leader=none elr=2
