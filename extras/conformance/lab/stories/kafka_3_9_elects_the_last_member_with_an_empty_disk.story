# Kafka 3.9: the last member of the ISR leads although it lost its disk, and the other replica drops an acknowledged record.
# Source: ReplicationControlManager.handleBrokerUnfenced, of 3.9.
cluster brokers=2 kafka=3.9
topic t assignment=1,2 min.insync.replicas=2
request produce b1 t-0 value=a acks=all as=first
settle
stop b2
lose-disk b1
run until t-0 leader=none
start b1
settle
start b2
settle
expect t-0 leader=1 leo=0
# Needs the lab: it relies on the lab's shorter timers.
