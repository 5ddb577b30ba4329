# Three controllers: the leader is isolated and steps down. The majority goes on, and the return starts no election.
cluster brokers=2 controllers=3
topic t assignment=1,2 as=first
print first
request produce b1 t-0 value=a acks=all as=p1
settle
begin
isolate c1
run until c1 ActiveControllerCount=0
run until quorum state=active
settle
topic u assignment=2,1
settle
expect quorum topics=t,u
describe-quorum replication
alias successor active
heal all
settle
expect successor role=leader
expect t-0 leader=1 epoch=0 isr=1,2
describe-quorum replication
