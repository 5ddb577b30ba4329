# A topic that creates itself gets the broker's num.partitions and default.replication.factor if the broker sets them. kafka-topics gets the controller's.
cluster brokers=1 auto.create.topics.enable=true
producer shop acks=1 max.block.ms=3000
stop b1
settle
config process b1 default.replication.factor=3 num.partitions=2
start b1
settle
produce orders A from=shop
run 5s
expect shop failed=1
stop b1
settle
config process b1 default.replication.factor=1
start b1
settle
producer till acks=1
produce orders B from=till
run 3s
expect orders-1 leader=1
kafka-topics.sh --bootstrap-server localhost:9092 --create --topic payments
settle
kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic payments
