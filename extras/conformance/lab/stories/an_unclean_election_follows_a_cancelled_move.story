# The only replica crashes during a move to a stopped broker. The move is cancelled, and an unclean election is tried.
cluster brokers=2
topic t assignment=1
produce t a
settle
stop b2
settle
reassign t-0 replicas=1,2
settle
crash b1
settle
start b2
settle
reassign cancel t-0
settle
request list-offsets b2 t-0 at=latest
start b1
settle
# Needs the lab: it goes on after a command that fails.
