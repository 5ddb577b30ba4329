# A partition of 36 MB moves at 1 MB/s. The engine has to predict the duration within 25 %.
cluster brokers=2
topic t assignment=1

produce t k{n} count=36 size=1MB
settle
reassign t-0 replicas=2 throttle=1MB/s as=move
print move
run until t-0 reassigning=false max=90s
settle
expect t-0 leader=2 replicas=2 isr=2 leo=36
