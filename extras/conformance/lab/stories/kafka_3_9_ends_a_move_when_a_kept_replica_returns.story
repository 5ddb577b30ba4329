# On 3.9 a move that keeps the number of replicas waits for a kept replica that is down.
cluster brokers=3 kafka=3.9
topic t assignment=1,2
produce t a
settle
stop b2
settle
reassign t-0 replicas=3,2
settle
expect t-0 leader=1 isr=1,3 reassigning=true
start b2
settle
expect t-0 leader=3 replicas=3,2 isr=2,3 reassigning=false
