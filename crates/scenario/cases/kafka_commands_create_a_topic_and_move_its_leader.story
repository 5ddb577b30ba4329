# An operator's session, typed as Kafka's own commands: a topic is created, loses a broker, and gets its preferred leader back.
cluster brokers=2
begin
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2
expect printed "Created topic orders."
settle
kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type topics --entity-name orders --add-config min.insync.replicas=2
expect printed "Completed updating config for topic orders."
produce orders a{n} count=2
settle
stop b1
settle
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic orders
expect printed-line "\tTopic: orders\tPartition: 0\tLeader: 2\tReplicas: 1,2\tIsr: 2\tElr: 1\tLastKnownElr: "
kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic orders
expect printed orders:0:2
start b1
run until orders-0 isr=1,2
kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --topic orders --partition 0
expect printed "Successfully completed leader election (PREFERRED) for partitions orders-0"
settle
kafka-topics.sh --bootstrap-server localhost:9092 --describe --under-replicated-partitions
expect printed ""
expect orders-0 leader=1 epoch=2
