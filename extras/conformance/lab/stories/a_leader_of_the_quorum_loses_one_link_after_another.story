# The leader is cut from one follower and stays, because the other refuses pre-votes. When the second link is held too, it is replaced.
cluster brokers=1 controllers=3
topic t assignment=1
begin
cut c1-c2
run 6s
# Wait: {"until":"time","for_ms":6000}
topic u assignment=1
settle
expect c1 role=leader
hold c1-c3
run until c3 role=leader
settle
expect c3 role=leader
release all
heal all
settle
expect quorum state=active topics=t,u
describe-quorum replication
