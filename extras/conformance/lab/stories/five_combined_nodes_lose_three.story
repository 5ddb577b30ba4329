# Five combined nodes lose three. The last to die stays leader and in the ISR, because no majority is left to fence it.
cluster brokers=5 controllers=5 process.roles=broker,controller
topic t assignment=1,2,3/2,3,1
request produce b1 t-0 value=a acks=all as=p1
settle
describe-quorum status
begin
crash b5
settle
crash b3
settle
crash b2
run until c1 ActiveControllerCount=0
request produce b1 t-0 value=b acks=all timeout=1s as=p2
run until p2 error=REQUEST_TIMED_OUT
request produce b1 t-1 value=c acks=1 as=p3
run 20s
expect quorum state=no-majority
expect t-1 leader=2 isr=1,2
start b2
run until t-1 leader=1 isr=1,2
settle
expect t-0 hw=2
describe-quorum replication
