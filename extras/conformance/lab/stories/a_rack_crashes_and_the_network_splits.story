# The rack with two of three replicas crashes and returns. Then a split parts the leader from the others and the controller.
cluster brokers=3 racks=a,a,b
topic t assignment=1,2,3 min.insync.replicas=1

produce t k{n} count=2
settle
crash rack=a
settle
expect t-0 leader=3 isr=3
start rack=a
run until t-0 isr=1,2,3
split rack=b rack=a,c1
request produce b3 t-0 value=lost acks=1 as=zombie
run until t-0 leader=1 isr=1,2
run 10s
expect b3.t-0 leo=3
produce t after
run 10s
heal
run until t-0 isr=1,2,3
settle
expect b3.t-0 log=k0,k1,after
