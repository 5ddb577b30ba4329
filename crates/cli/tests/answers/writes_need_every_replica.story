# With min.insync.replicas equal to the replication factor, one stopped broker is enough to refuse acks=all.
# ask: why orders-0
# must: is rejecting acks=all writes with NOT_ENOUGH_REPLICAS
# must: With min\.insync\.replicas=3 and a replication factor of 3, orders-0 needs every replica to be in sync
# must: Why is broker 3 not in the ISR\?\s+Broker 3 is down\.[^?]*The cause is explained above
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=3
begin
stop b3
run 15s
