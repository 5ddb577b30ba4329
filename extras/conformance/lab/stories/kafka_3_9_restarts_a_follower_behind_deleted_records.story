# The follower's log ends before the leader's begins.
cluster brokers=2 kafka=3.9
topic t assignment=1,2
produce t a
settle
stop b2
settle
produce t b
run 1s
produce t c
run 1s
produce t d
run 1s
request delete-records b1 t-0 before=3
run 1s
start b2
settle
