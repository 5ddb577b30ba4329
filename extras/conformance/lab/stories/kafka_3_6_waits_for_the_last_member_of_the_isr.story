# Kafka 3.6: without an ELR, only the last member of the ISR can lead again.
# Source: PartitionChangeBuilder.build, of 3.6.
cluster brokers=2 kafka=3.6
topic t assignment=1,2 min.insync.replicas=2
request produce b1 t-0 value=a acks=all as=first
settle
stop b2
stop b1
start b2
settle
expect t-0 leader=none isr=1 elr=
start b1
run until t-0 isr=1,2
settle
expect t-0 leader=1
# Needs the lab: its `stop` waits for the broker to exit.
