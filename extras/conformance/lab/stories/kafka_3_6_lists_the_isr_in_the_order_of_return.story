# Two followers stop, and return in the opposite order of their ids.
cluster brokers=3 kafka=3.6
topic t assignment=2,1,3
produce t a
settle
stop b1
settle
stop b3
settle
start b3
run until t-0 isr=2,3
start b1
settle
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic t
