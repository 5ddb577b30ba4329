# What the tools of 4.3 print about a cluster of 3.6 with several topics, one of them below min ISR.
cluster brokers=2 kafka=3.6
kafka-topics.sh --create --topic orders --partitions 2 --replication-factor 2 --config min.insync.replicas=2
topic audit assignment=2
begin
stop b2
settle
kafka-topics.sh --describe
kafka-topics.sh --describe --under-min-isr-partitions
kafka-log-dirs.sh --describe
kafka-leader-election.sh --election-type preferred --all-topic-partitions
