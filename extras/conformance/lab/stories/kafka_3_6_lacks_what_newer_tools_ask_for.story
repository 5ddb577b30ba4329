# The tools are those of 4.3.
cluster brokers=1 kafka=3.6 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=1
topic t assignment=1
begin
kafka-topics.sh --create --topic __cluster_metadata --replica-assignment 1
kafka-consumer-groups.sh --reset-offsets --group g --topic t --to-earliest --execute
kafka-consumer-groups.sh --list --type
kafka-consumer-groups.sh --list --type classic
kafka-consumer-groups.sh --list --type classic,consumer
kafka-metadata-quorum.sh --bootstrap-controller c1:9093 describe --status
kafka-cluster.sh unregister --id 7 --bootstrap-controller c1:9093
kafka-configs.sh --bootstrap-controller c1:9093 --describe --entity-type brokers --entity-default
kafka-reassign-partitions.sh --bootstrap-controller c1:9093 --list
