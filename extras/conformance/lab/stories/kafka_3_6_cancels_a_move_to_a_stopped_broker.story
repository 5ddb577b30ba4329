# The added replica never starts to copy.
cluster brokers=2 kafka=3.6
topic t assignment=1
produce t a
settle
stop b2
settle
reassign t-0 replicas=2
run 2s
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --list
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --cancel --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2],"log_dirs":["any"]}]}'
settle
start b2
settle
# Needs the lab: it goes on after a command that fails.
