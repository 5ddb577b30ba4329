# On 3.9 a crashed leader that is started at once is refused until its session ends, and then returns as a follower.
cluster brokers=2 kafka=3.9
topic t assignment=1,2
produce t a
settle
crash b1
start b1
settle
produce t b
settle
expect t-0 leader=2 isr=1,2 log=a,b
