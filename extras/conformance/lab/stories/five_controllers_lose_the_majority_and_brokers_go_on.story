# Five controllers lose their majority. Brokers serve on, a dead one stays in the ISR, and it is fenced when the majority is back.
cluster brokers=2 controllers=5
topic t assignment=1,2 as=first
print first
request produce b1 t-0 value=a acks=all as=p1
settle
begin
crash c3 c4 c5
run until c1 ActiveControllerCount=0
expect quorum state=no-majority
request produce b1 t-0 value=b acks=all as=p2
run until p2 error=NONE
list-topics
crash b2
request produce b1 t-0 value=c acks=1 as=p3
request produce b1 t-0 value=d acks=all timeout=1s as=p4
run until p4 error=REQUEST_TIMED_OUT
describe t
run 20s
expect t-0 leader=1 isr=1,2 leo=4 hw=2
start c3
run until t-0 isr=1
settle
expect t-0 hw=4
