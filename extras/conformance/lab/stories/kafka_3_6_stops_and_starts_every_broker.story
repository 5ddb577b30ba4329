# The last member of the ISR starts last.
cluster brokers=2 kafka=3.6
topic t assignment=1,2 min.insync.replicas=2
produce t a
settle
stop b1
settle
stop b2
settle
start b1
settle
kafka-topics.sh --bootstrap-server localhost:9092 --describe --unavailable-partitions
start b2
settle
produce t b
settle
