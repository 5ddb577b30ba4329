# Only the consumer that allows it creates its topic.
cluster brokers=1 auto.create.topics.enable=true
consumer careful allow.auto.create.topics=false
consumer careless
consume s-0 by=careful
consume t-0 by=careless
run 3s
kafka-topics.sh --bootstrap-server localhost:9092 --list
expect printed "t"
