# The topic gets the brokers' defaults.
cluster brokers=1 kafka=3.6 auto.create.topics.enable=true num.partitions=2
producer app
produce t a partition=1 from=app
run until app acknowledged=1
settle
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic t
