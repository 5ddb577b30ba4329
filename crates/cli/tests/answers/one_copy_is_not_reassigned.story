# Retold from https://github.com/SOHU-Co/kafka-node/pull/580:
# why does no other broker take over the partition of a stopped one?
# ask: why events-0
# must: The only replica of events-0 is on broker 1
# must: Kafka never moves replicas automatically
cluster brokers=3
topic events assignment=1/2
begin
stop b1
run 60s
