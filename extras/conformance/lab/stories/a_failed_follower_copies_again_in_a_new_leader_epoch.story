# A failed partition is fetched again when its leader changes.
cluster brokers=3
topic t assignment=1,2 max.message.bytes=3000000
request produce b1 t-0 key=big size=1500KB as=big
settle
config topic t segment.bytes=1048576
settle
reassign t-0 replicas=1,2,3
run 2s
config topic t segment.bytes=
run 2s
crash b1
run until t-0 leader=2
settle
