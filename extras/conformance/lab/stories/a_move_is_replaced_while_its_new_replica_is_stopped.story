# A reassignment waits for a stopped broker, and is replaced by one that needs only running brokers.
cluster brokers=3
topic t assignment=1
produce t a
settle
stop b3
settle
reassign t-0 replicas=3,2
settle
produce t b
settle
reassign t-0 replicas=2
settle
start b3
settle
