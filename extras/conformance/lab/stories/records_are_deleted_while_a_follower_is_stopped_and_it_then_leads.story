# A stopped follower misses records and their deletion. It returns, and becomes the leader.
cluster brokers=2
topic t assignment=1,2
produce t a
settle
stop b2
settle
produce t b
settle
produce t c
settle
request delete-records b1 t-0 before=2
start b2
settle
stop b1
settle
request list-offsets b2 t-0 at=earliest
request fetch b2 t-0 offset=1
request offset-for-leader-epoch b2 t-0 of=0
settle
