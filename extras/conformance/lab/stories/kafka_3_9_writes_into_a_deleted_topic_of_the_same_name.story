# Broker 2 has not heard that the topic was created again, and a request has only its name.
cluster brokers=2 kafka=3.9
topic t assignment=2
begin
hold c1>b2:metadata
delete-topic t
run 2s
kafka-topics.sh --create --topic t --replica-assignment 2 --bootstrap-server b1
run 2s
request produce b2 t-0 key=a acks=1 as=w
run 3s
expect w error=NONE
release all
settle
expect t-0 leo=0
