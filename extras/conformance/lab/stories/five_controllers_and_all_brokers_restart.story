# Five controllers and both brokers go down and start again. Topics, epochs and records come back from the disks.
cluster brokers=2 controllers=5
topic t assignment=1,2 as=first
print first
request produce b1 t-0 value=a acks=all as=p1
settle
begin
stop b2
settle
crash c1 c2 c3 c4 c5 b1
run 1s
expect quorum state=no-majority
start c1 c2 c3 c4 c5
run until quorum state=active
settle
expect t-0 leader=none elr=1
start b1
settle
start b2
run until t-0 isr=1,2
settle
expect t-0 leader=1 hw=1
describe t
describe-quorum status
