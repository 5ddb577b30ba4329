# Three controllers: the active one crashes. Another takes over, creates a topic and fences a broker; later it stops cleanly.
cluster brokers=2 controllers=3
topic t assignment=1,2 as=first
print first
request produce b1 t-0 value=a acks=all as=p1
settle
describe-quorum status
begin
alias old active
crash old
request produce b1 t-0 value=b acks=all as=p2
run until quorum state=active
settle
expect t-0 leader=1 epoch=0 isr=1,2 hw=2
describe-quorum status
describe-quorum replication
topic u assignment=2,1
settle
crash b1
settle
expect t-0 leader=2 isr=2
start old
settle
expect old ActiveControllerCount=0
stop active
settle
expect quorum state=active topics=t,u
describe-quorum replication
