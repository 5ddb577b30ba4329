# A preferred election is clean, but the old leader hears of it late. It acknowledges an acks=1 record, and then truncates it.
cluster brokers=2
topic t assignment=1,2
produce t a
settle
reassign t-0 replicas=2,1
settle
hold c1>b1:metadata
elect preferred t-0
run 500ms
request produce b1 t-0 key=late acks=1 as=late
run 100ms
expect late error=NONE
release all
run 3s
produce t b
settle
expect t-0 leader=2 log=a,b
expect b1.t-0 log=a,b
