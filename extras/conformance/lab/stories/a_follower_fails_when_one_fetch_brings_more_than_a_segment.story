# Each batch fits a segment, but one Fetch brings three of them, and a follower appends them as one.
cluster brokers=2 replica.fetch.max.bytes=5000000
topic t assignment=1
request produce b1 t-0 key=a size=500KB as=a
request produce b1 t-0 key=b size=500KB as=b
request produce b1 t-0 key=c size=500KB as=c
settle
config topic t segment.bytes=1048576
settle
reassign t-0 replicas=1,2
# Wait: {"until":"time","for_ms":3000}
run 3s
