# A new leader has an older high watermark than the consumer has read. Each Fetch is answered at once and empty, until it moves.
# Source: DelayedFetch.tryComplete.
cluster brokers=3
topic t assignment=1,2,3
consumer reader
consume t-0 by=reader
settle
hold b3>b2:fetch
hold b2>b1:fetch
produce t a
run 1s
# Broker 2 gets the record and confirms it, and never hears that it is committed.
step b2>b1:fetch
run 100ms
step b2>b1:fetch
run until reader received=1
crash b1
run until b2.t-0 role=leader
run 3s
expect b2.t-0 leo=1 hw=0
expect reader.t-0 position=1
