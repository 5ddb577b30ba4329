# A broker is started while the only controller is down.
cluster brokers=2
topic t assignment=1,2
crash c1
crash b2
start b2
run 3s
start c1
settle
