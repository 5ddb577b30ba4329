# Unregistering a broker twice fails without a message.
cluster brokers=3 kafka=3.6
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --replica-assignment 3:1,2:3
produce t key=k{n} count=4
settle
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,1]},{"topic":"t","partition":1,"replicas":[2,1]}]}'
settle
stop b3
settle
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic early --replica-assignment 3:1
kafka-cluster.sh unregister --bootstrap-server localhost:9092 --id 3
kafka-cluster.sh unregister --bootstrap-server localhost:9092 --id 3
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic late --replica-assignment 3:1
kafka-topics.sh --bootstrap-server localhost:9092 --describe
kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --topic early --partition 0
# Needs the lab: it goes on after a command that fails.
