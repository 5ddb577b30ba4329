# The controller refuses each attempt, and the producer only sees that the topic is missing.
cluster brokers=1 auto.create.topics.enable=true default.replication.factor=3
producer p max.block.ms=2000
produce t a from=p
run until p failed=1
kafka-topics.sh --bootstrap-server localhost:9092 --list
