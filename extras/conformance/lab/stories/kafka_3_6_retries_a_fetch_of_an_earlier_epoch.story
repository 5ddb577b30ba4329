# Kafka 3.6: a follower knows the new leader epoch when its Fetch of the old one is fenced, so it keeps following.
# Source: AbstractFetcherThread.onPartitionFenced, of 3.6.
cluster brokers=3 kafka=3.6
topic t assignment=1,2,3
request produce b1 t-0 value=a acks=all as=first
settle
hold b2>b1:fetch
run 1s
reassign t-0 replicas=1,2
run until b2.t-0 epoch=1
release all
settle
request produce b1 t-0 value=b acks=all as=second
settle
expect t-0 isr=1,2 hw=2
