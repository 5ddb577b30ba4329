# An unclean election loses a record, as Kafka allows, and the replicas agree again. A switched-off rule then commits a record that
# a member of the ISR lacks. The check has to report that, and not the first loss.
cluster brokers=3 replica.lag.time.max.ms=5000
topic t assignment=1,2,3
stop b2 b3
settle
request produce b1 t-0 key=lost
settle
crash b1
run until t-0 leader=none
start b2 b3
run 15s
elect unclean t-0
settle
start b1
settle
run 10s
expect t-0 leader=2 isr=1,2,3 leo=0
rule leaving-member-holds-high-watermark off
hold b3>b2:fetch
hold b2>c1:alter-partition
run 1s
request produce b2 t-0 key=x acks=1
run 10s
request produce b2 t-0 key=y acks=1
run 1s
expect finding I-09 I-10 I-11 I-13
