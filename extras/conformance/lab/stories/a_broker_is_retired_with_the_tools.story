# A broker is emptied by a plan, stopped and unregistered with Kafka's commands; plans and topics that name it are then refused.
cluster brokers=3
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic t --replica-assignment 3:1,2:3
expect printed-line "Created topic t."
begin
produce t key=k{n} count=4
settle
expect t-0 leader=3 epoch=0 replicas=3,1 isr=3,1 leo=1 hw=1 log=k3
expect t-1 leader=2 epoch=0 replicas=2,3 isr=2,3 leo=3 hw=3 log=k0,k1,k2
kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --execute --reassignment-json-file '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,1]},{"topic":"t","partition":1,"replicas":[2,1]}]}'
expect printed-line "Current partition replica assignment" "Save this to use as the --reassignment-json-file option during rollback" "Successfully started partition reassignments for t-0,t-1"
settle
expect t-0 leader=2 epoch=1 replicas=2,1 isr=1,2 leo=1 hw=1 log=k3
expect t-1 leader=2 epoch=1 replicas=2,1 isr=1,2 leo=3 hw=3 log=k0,k1,k2
stop b3
settle
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic early --replica-assignment 3:1
expect printed-line "Created topic early."
kafka-cluster.sh unregister --bootstrap-server localhost:9092 --id 3
expect printed-line "Broker 3 is no longer registered."
kafka-cluster.sh unregister --bootstrap-server localhost:9092 --id 3
expect printed-line "org.apache.kafka.common.errors.BrokerIdNotRegisteredException: Broker ID 3 is not currently registered" "java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.BrokerIdNotRegisteredException: Broker ID 3 is not currently registered" "Caused by: org.apache.kafka.common.errors.BrokerIdNotRegisteredException: Broker ID 3 is not currently registered"
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic late --replica-assignment 3:1
expect printed-line "Error while executing topic command : The manual partition assignment includes broker 3, but no such broker is registered."
kafka-topics.sh --bootstrap-server localhost:9092 --describe
expect printed-line "\tTopic: t\tPartition: 0\tLeader: 2\tReplicas: 2,1\tIsr: 1,2\tElr: \tLastKnownElr: " "\tTopic: t\tPartition: 1\tLeader: 2\tReplicas: 2,1\tIsr: 1,2\tElr: \tLastKnownElr: " "\tTopic: early\tPartition: 0\tLeader: 1\tReplicas: 3,1\tIsr: 1\tElr: \tLastKnownElr: "
kafka-leader-election.sh --bootstrap-server localhost:9092 --election-type preferred --topic early --partition 0
expect printed-line "Error completing leader election (PREFERRED) for partition: early-0: org.apache.kafka.common.errors.PreferredLeaderNotAvailableException: The preferred leader was not available." "1 replica(s) could not be elected" "org.apache.kafka.tools.AdminCommandFailedException: 1 replica(s) could not be elected" "\tSuppressed: org.apache.kafka.common.errors.PreferredLeaderNotAvailableException: The preferred leader was not available."
