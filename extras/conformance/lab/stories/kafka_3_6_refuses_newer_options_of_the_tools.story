# Options of 4.3's tools that need newer requests than brokers of 3.6 have.
cluster brokers=1 kafka=3.6
topic t assignment=1
begin
kafka-get-offsets.sh --topic t --time earliest-local
kafka-get-offsets.sh --topic t --time latest-tiered
kafka-get-offsets.sh --topic t --time earliest-pending-upload
kafka-reassign-partitions.sh --execute --disallow-replication-factor-change --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1]}]}'
