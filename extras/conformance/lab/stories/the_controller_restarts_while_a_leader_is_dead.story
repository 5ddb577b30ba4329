# The only controller is stopped, then a leader crashes. Nothing is elected until the controller is back.
cluster brokers=2
topic t assignment=1,2
produce t a
settle
stop c1
crash b1
request produce b2 t-0 key=b
start c1
run until t-0 leader=2
produce t c
settle
start b1
settle
