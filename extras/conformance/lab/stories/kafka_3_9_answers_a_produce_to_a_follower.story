# Kafka 3.9: a follower refuses a Produce and names the leader.
# Source: KafkaApis.handleProduceRequest, of 3.9.
cluster brokers=2 kafka=3.9
topic t assignment=1,2
request produce b1 t-0 value=a acks=all as=first
settle
request produce b2 t-0 value=b acks=1 as=astray
settle
expect astray error=NOT_LEADER_OR_FOLLOWER
reassign t-0 replicas=2,1
elect preferred t-0
run until t-0 leader=2
request produce b1 t-0 value=b acks=1 as=late
settle
