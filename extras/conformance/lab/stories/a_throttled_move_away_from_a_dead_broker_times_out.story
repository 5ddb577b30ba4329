# KAFKA-13392: the tool sets the throttle on the dead broker too, times out, and never starts the move. The other throttles stay.
# Without a throttle the same move works.
cluster brokers=3
topic t assignment=1,2 min.insync.replicas=1

produce t k{n} count=2
settle
stop b2
settle
reassign t-0 replicas=1,3 throttle=1MB/s as=throttled
print throttled
expect t-0 replicas=1,2 isr=1 reassigning=false
describe-configs topics t
describe-configs brokers 3
reassign t-0 replicas=1,3
run until t-0 isr=1,3
settle
expect t-0 replicas=1,3 leo=2
