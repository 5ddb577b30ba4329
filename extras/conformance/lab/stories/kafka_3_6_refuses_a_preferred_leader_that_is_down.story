# The election succeeds once the replica is in sync again.
cluster brokers=2 kafka=3.6
topic t assignment=2,1
settle
stop b2
settle
elect preferred t-0
settle
start b2
settle
elect preferred t-0
settle
