# Dynamic voters: one loses its disk and returns as an observer, until it is removed and added. Then a new one replaces the leader.
cluster brokers=1 controllers=3 kraft.version=1
topic t assignment=1
lose-disk c3
start c3
settle
describe-quorum replication
add-voter c3 as=duplicate
print duplicate
remove-voter c3
add-voter c3
describe-quorum status
add-controller c4
add-voter c4
expect quorum voter-count=4
remove-voter c1
run until quorum state=active
expect c1 ActiveControllerCount=0
topic u assignment=1
expect quorum voter-count=3 topics=t,u
describe-quorum replication
