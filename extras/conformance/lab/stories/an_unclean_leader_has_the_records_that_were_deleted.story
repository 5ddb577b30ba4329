# Records are deleted while a follower is down. That follower is elected, and the old leader follows it.
cluster brokers=2
topic t assignment=1,2 unclean.leader.election.enable=true
request produce b1 t-0 key=a{n} count=2 as=a
settle
stop b2
settle
request produce b1 t-0 key=b{n} count=3 as=b
request delete-records b1 t-0 before=4 as=cut
settle
stop b1
settle
start b2
run until t-0 leader=2
request list-offsets b2 t-0 at=earliest as=start
start b1
run until t-0 isr=1,2
settle
