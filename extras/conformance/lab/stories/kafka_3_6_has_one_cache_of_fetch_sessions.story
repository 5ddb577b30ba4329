# Later versions divide the slots among eight shards.
cluster brokers=2 kafka=3.6
topic t assignment=1
request produce b1 t-0 value=a acks=all as=p1
settle
stop b1
settle
start b1
run until t-0 leader=1
settle
topic followed assignment=1,2
request produce b1 followed-0 value=b acks=all as=p2
settle
settle
