# Its only connection closes, so it still does not know the added partition.
cluster brokers=2
topic t assignment=2,1
producer app client=librdkafka
produce t a from=app
settle
kafka-topics.sh --alter --topic t --partitions 2 --replica-assignment 2:1,1:2
settle
stop b2
settle
produce t b partition=1 from=app
run 3s
