# A follower's link to the leader is cut.
cluster brokers=3
topic t0 assignment=1,2,3 min.insync.replicas=2
topic t1 assignment=1,2,3 min.insync.replicas=2
topic tall assignment=1,2,3 min.insync.replicas=2
producer p0 acks=0
producer p1 acks=1
producer pall acks=all
produce t0 warm-up from=p0
produce t1 warm-up from=p1
produce tall warm-up from=pall
settle
begin
produce t0 k{n} rate=15 count=780 from=p0
produce t1 k{n} rate=15 count=780 from=p1
produce tall k{n} rate=15 count=780 from=pall
run 3s
cut b3-b1
run 49s
