# kafka-get-offsets needs no controller; --describe and --list ask it for reassignments and time out.
# Source: TopicCommand.listAllReassignments.
cluster brokers=1
topic t assignment=1
request produce b1 t-0 value=a{n} count=3 as=first
settle
crash c1
run 1s
get-offsets t
describe t
reassign list
