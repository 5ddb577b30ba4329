# On 3.9 a topic can have segments of 2 KB, which retention deletes one by one. 13 bytes are refused.
cluster brokers=1 kafka=3.9
topic t assignment=1 segment.bytes=2048 retention.bytes=2500
begin
request produce b1 t-0 value=a size=1500B as=p1
settle
request produce b1 t-0 value=b size=1500B as=p2
settle
request produce b1 t-0 value=c size=1500B as=p3
run 3s
settle
kafka-get-offsets.sh --topic t --time earliest
kafka-configs.sh --alter --topic t --add-config segment.bytes=13
kafka-configs.sh --describe --topic t
