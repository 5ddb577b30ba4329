# A reassignment is cancelled while the ISR is empty. With unclean elections allowed, the first replica becomes the ISR although
# it is fenced and lacks a committed record.
cluster brokers=4
topic t assignment=1,2 min.insync.replicas=1 unclean.leader.election.enable=true

crash b1
settle
request produce b2 t-0 value=a acks=all as=p1
settle
stop b3
settle
stop b2
settle
reassign t-0 replicas=1,2,3
settle
describe t
reassign cancel t-0
settle
describe t
start b1
settle
describe t
