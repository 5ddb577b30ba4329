# The leaders of the old and the new topic both take a write.
cluster brokers=2 kafka=3.6
topic t assignment=2
begin
hold c1>b2:metadata
delete-topic t
run 2s
kafka-topics.sh --create --topic t --replica-assignment 1 --bootstrap-server b1
run 2s
request produce b2 t-0 key=a acks=all as=a
request produce b1 t-0 key=b acks=all as=b
run 1s
release all
settle
