# Kafka 3.9: a crashed leader returns and cuts what it alone had.
# Source: AbstractFetcherThread.truncateOnFetchResponse, of 3.9.
cluster brokers=2 kafka=3.9
topic t assignment=1,2
request produce b1 t-0 value=a acks=all as=first
settle
hold b1>b2:fetch
request produce b1 t-0 value=x acks=1 as=lost
settle
crash b1
release all
run until t-0 leader=2
settle
request produce b2 t-0 value=b acks=all as=second
settle
start b1
run until t-0 isr=1,2
settle
expect b1.t-0@1 value=b epoch=1
# Needs the lab: its `settle` ends once nothing changes, even if a replica is stuck.
