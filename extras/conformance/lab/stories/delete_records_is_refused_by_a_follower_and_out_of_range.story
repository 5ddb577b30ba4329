# DeleteRecords at a follower, beyond the end, twice, and backwards.
cluster brokers=2
topic t assignment=1,2
request produce b1 t-0 key=a{n} count=4 as=a
settle
request delete-records b2 t-0 before=1 as=follower
request delete-records b1 t-0 before=5 as=beyond
request delete-records b1 t-0 before=3 as=first
settle
request delete-records b1 t-0 before=3 as=again
request delete-records b1 t-0 before=1 as=back
request delete-records b1 t-0 as=all
settle
request offset-for-leader-epoch b1 t-0 of=0 as=epoch
request fetch b2 t-0 offset=3 as=gone
settle
