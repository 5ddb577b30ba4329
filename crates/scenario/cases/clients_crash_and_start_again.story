# A restarted consumer without a group repeats its assignments, which is no jump. A producer's feed ends with it.
cluster brokers=1
topic t
topic u
producer p
consumer c
consume t-0 by=c
consume u-0 by=c
produce t k from=p
produce u k count=100 rate=1 from=p
run until c received=2
crash p c
start p c
produce t k from=p
run 3s
settle
expect c received=5
expect p producer-id=1 sent=3
