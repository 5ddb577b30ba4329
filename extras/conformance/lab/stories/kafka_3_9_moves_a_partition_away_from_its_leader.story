# No replica stays.
cluster brokers=3 kafka=3.9
topic t assignment=3
produce t a{n} count=3
settle
reassign t-0 replicas=1
settle
produce t b
settle
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic t
