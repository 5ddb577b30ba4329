# A larger segment.bytes does not revive a failed partition. A restart of its broker does.
cluster brokers=2
topic t assignment=1 max.message.bytes=3000000
request produce b1 t-0 key=big size=1500KB as=big
settle
config topic t segment.bytes=1048576
settle
reassign t-0 replicas=1,2
run 2s
config topic t segment.bytes=4000000
run 3s
stop b2
settle
start b2
run until t-0 isr=1,2
