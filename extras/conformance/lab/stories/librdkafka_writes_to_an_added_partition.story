# It has refreshed its metadata by then.
cluster brokers=1
topic t assignment=1
producer app client=librdkafka topic.metadata.refresh.interval.ms=1000
produce t a from=app
settle
kafka-topics.sh --bootstrap-server localhost:9092 --alter --topic t --partitions 2
run 3s
produce t b partition=1 from=app
settle
