# A send with acks=1 fails although broker 3 leads, because the producer only asks isolated broker 2 for metadata.
# The run is one of Kafka's two outcomes. min.insync.replicas doesn't apply to acks=1, so it must not get the blame.
# ask: explain
# must: has given up on your record\.\n +Client shop gets its metadata from broker 2
# ask: why --at 60s
# must: gets its metadata from broker 2.*only asks the least loaded
# ask: why
# must: gets its metadata from broker 2.*only asks the least loaded
# ask: why shop
# must: gets its metadata from broker 2.*only asks the least loaded
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=1
produce orders first from=shop
settle
begin
isolate b2
run 15s
crash b1
run 15s
expect orders-0 leader=3
produce orders A from=shop
run 125s
expect shop acknowledged=1 failed=1
