# The follower's disk is the smaller one. The leader goes on alone.
cluster brokers=2
topic t assignment=1,2
capacity b2 2800KB
request produce b1 t-0 key=a size=1MB as=a
request produce b1 t-0 key=b size=1MB as=b
settle
request produce b1 t-0 key=c size=1MB acks=1 as=c
run 15s
capacity b2 10MB
start b2
run until t-0 isr=1,2
settle
