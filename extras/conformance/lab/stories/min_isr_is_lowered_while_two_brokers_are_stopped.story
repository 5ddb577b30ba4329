# Two of three replicas stop, so writes with acks=all fail. The minimum is lowered, and one replica returns.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=3
produce t a
settle
stop b3
settle
stop b2
settle
request produce b1 t-0 key=b
request produce b1 t-0 key=c acks=1
config topic t min.insync.replicas=2
settle
start b3
settle
request produce b1 t-0 key=d
settle
