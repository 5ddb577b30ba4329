# A follower gets one segment with each Fetch, although its limit would allow more.
cluster brokers=2 replica.fetch.max.bytes=5000000
topic t assignment=1,2 segment.bytes=1048576
settle
hold b2>b1:fetch
run 1s
request produce b1 t-0 key=a size=400KB acks=1 as=a
request produce b1 t-0 key=b size=400KB acks=1 as=b
request produce b1 t-0 key=c size=400KB acks=1 as=c
step b2>b1:fetch
step b2>b1:fetch
release b2>b1:fetch
settle
# Needs the lab: its `step` waits for a message to arrive.
