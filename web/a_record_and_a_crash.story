# The README's animation. docs/contributing.md has the command that draws it.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders key=a
produce orders key=b
produce orders key=c
consume orders-0
settle
run 1s
begin
say sent "A record goes to the leader." "The producer waits, with acks=all."
produce orders key=d
run until b1.orders-0 leo=4
say copied "The followers fetch it." "It is not committed yet."
run until orders-0 hw=4
say committed "All three have it: it is committed." "The high watermark moves past it."
run 1s
crash b1
say crashed "The leader crashes." "The controller waits for its heartbeats."
run until orders-0 leader=2
run 5ms
say elected "Broker 2 takes over." "It was in sync, so nothing is lost."
expect orders-0 hw=4
