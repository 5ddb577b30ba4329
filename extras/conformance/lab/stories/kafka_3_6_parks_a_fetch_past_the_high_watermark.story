# Later versions answer it at once.
cluster brokers=3 kafka=3.6
topic t assignment=1,2,3 min.insync.replicas=1
request produce b1 t-0 value=a0 acks=all as=p1
settle
hold b2>b1:fetch
hold b3>b1:fetch
run 1s
request produce b1 t-0 value=b{n} first=1 count=2 acks=1 as=p2
request produce b1 t-0 value=c3 acks=1 as=p3
run 1s
release all
settle
