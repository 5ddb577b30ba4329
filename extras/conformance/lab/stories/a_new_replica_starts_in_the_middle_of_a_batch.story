# The log starts within a batch. A new replica copies the whole batch, and then leads.
cluster brokers=2
topic t assignment=1
request produce b1 t-0 key=a{n} count=5 as=a
request delete-records b1 t-0 before=3 as=cut
settle
reassign t-0 replicas=2
run until t-0 replicas=2
settle
request list-offsets b2 t-0 at=earliest as=start
request list-offsets b2 t-0 at=0 as=oldest
request fetch b2 t-0 offset=2 as=below
request fetch b2 t-0 offset=3 as=within
settle
