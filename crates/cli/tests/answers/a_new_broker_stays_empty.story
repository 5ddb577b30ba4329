# Kafka moves no replica to a new broker. The one that it gets later comes from a reassignment.
# ask: why b4 --at 4s
# must: Why doesn't broker 4 have a replica of orders-0
# must: The controller chose the assignment when it created the partition
# ask: why orders-0 b4
# must: Why does broker 4 have a replica of orders-0
# must: a reassignment that was requested 5 s ago
cluster brokers=3
topic orders replication-factor=3
begin
add-broker b4
run 5s
reassign orders-0 replicas=4,2,3
run 5s
