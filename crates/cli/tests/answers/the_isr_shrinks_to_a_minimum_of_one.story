# min.insync.replicas is 1 by default, so acks=all goes on without any follower. Source: Partition.checkEnoughReplicasReachOffset.
# ask: explain
# must: no longer in sync.
# must: Even with acks=all, writes to orders-0 are acknowledged with only one copy
# must-not: (?s)only one copy.*stop b3
cluster brokers=3
topic orders assignment=1,2,3
producer producer
settle
begin
say free-play "Free play."
run to 1ms
produce orders key=a{n} rate=5 endless=true from=producer
run 1s
stop b2
run 1s
stop b3
run 1s
