# On 3.6 a move from two replicas to one other and a stopped one ends as soon as the added replica is in sync.
cluster brokers=3 kafka=3.6
topic t assignment=1,2
topic u assignment=1,2,3
produce t a
settle
stop b2
settle
reassign t-0 replicas=2,3
settle
reassign u-0 replicas=2,1
settle
expect t-0 leader=3 replicas=2,3 isr=3 reassigning=false
expect u-0 leader=1 replicas=2,1 isr=1 reassigning=false
