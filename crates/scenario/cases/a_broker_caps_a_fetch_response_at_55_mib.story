# The broker's own fetch.max.bytes is 57,671,680, whatever the follower asks for. 57 of these records fit.
cluster brokers=2 replica.fetch.max.bytes=100000000 replica.fetch.response.max.bytes=100000000
topic orders assignment=1,2
settle
hold b2>b1:fetch
run 1s
produce orders o{n} count=62 size=1MB acks=1
run 5s
step b2>b1:fetch
run 100ms
expect b2.orders-0 leo=57
