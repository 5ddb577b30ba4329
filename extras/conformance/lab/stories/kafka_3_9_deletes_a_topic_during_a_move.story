# The target of the move is down, and returns after the topic was made again.
cluster brokers=2 kafka=3.9
topic t assignment=1
produce t a
settle
stop b2
settle
reassign t-0 replicas=1,2
run 1s
kafka-topics.sh --bootstrap-server localhost:9092 --delete --topic t
settle
topic t assignment=1,2
settle
start b2
settle
