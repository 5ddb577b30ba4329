# On 3.9 a move to more replicas that waits for a stopped one can still be cancelled, which drops the added replica.
cluster brokers=3 kafka=3.9
topic t assignment=1,2 min.insync.replicas=2
stop b2
settle
reassign t-0 replicas=1,2,3
settle
produce t a
settle
reassign cancel t-0
settle
expect t-0 replicas=1,2 isr=1 reassigning=false log=a
