# The last partition has more replicas than the others. The tool does not object; the controller compares with that partition,
# which comes first in its hash table.
cluster brokers=2
begin
kafka-topics.sh --create --topic clicks --replica-assignment 2,1,2
kafka-reassign-partitions.sh --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"clicks","partition":2,"replicas":[2,1]}]}'
run until clicks-2 isr=1,2
kafka-topics.sh --alter --topic clicks --partitions 5 --replica-assignment 2,1,2,1,2
expect printed "Error while executing topic command : The manual partition assignment includes a partition with 1 replica(s), but this is not consistent with previous partitions, which have 2 replica(s)."
kafka-get-offsets.sh --topic clicks
expect printed "clicks:0:0" "clicks:1:0" "clicks:2:0"
