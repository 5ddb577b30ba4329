# On 3.9, the leader stops, and the partition is moved away from it before it returns.
cluster brokers=3 kafka=3.9
topic t assignment=1,2 min.insync.replicas=2
produce t a
settle
stop b1
settle
request produce b2 t-0 key=b acks=1
reassign t-0 replicas=3,2
settle
elect preferred t-0
settle
start b1
settle
