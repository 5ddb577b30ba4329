# Under traffic, a follower is cut, and 4 s later the leader is paused.
cluster brokers=3
topic t0 assignment=1,2,3 min.insync.replicas=2
topic t1 assignment=1,2,3 min.insync.replicas=2
topic tall assignment=1,2,3 min.insync.replicas=2
topic tdup assignment=1,2,3 min.insync.replicas=2
# Ten leader changes warm the JVMs up.
reassign plan t0-0=2,3,1 t1-0=2,3,1 tall-0=2,3,1 tdup-0=2,3,1
elect preferred
settle
reassign plan t0-0=3,1,2 t1-0=3,1,2 tall-0=3,1,2 tdup-0=3,1,2
elect preferred
settle
reassign plan t0-0=1,2,3 t1-0=1,2,3 tall-0=1,2,3 tdup-0=1,2,3
elect preferred
settle
reassign plan t0-0=2,3,1 t1-0=2,3,1 tall-0=2,3,1 tdup-0=2,3,1
elect preferred
settle
reassign plan t0-0=3,1,2 t1-0=3,1,2 tall-0=3,1,2 tdup-0=3,1,2
elect preferred
settle
reassign plan t0-0=1,2,3 t1-0=1,2,3 tall-0=1,2,3 tdup-0=1,2,3
elect preferred
settle
reassign plan t0-0=2,3,1 t1-0=2,3,1 tall-0=2,3,1 tdup-0=2,3,1
elect preferred
settle
reassign plan t0-0=1,2,3 t1-0=1,2,3 tall-0=1,2,3 tdup-0=1,2,3
elect preferred
settle
reassign plan t0-0=2,3,1 t1-0=2,3,1 tall-0=2,3,1 tdup-0=2,3,1
elect preferred
settle
reassign plan t0-0=1,2,3 t1-0=1,2,3 tall-0=1,2,3 tdup-0=1,2,3
elect preferred
settle
producer p0 acks=0
producer p1 acks=1
producer pall acks=all
producer pdup acks=all enable.idempotence=false
produce t0 warm-up from=p0
produce t1 warm-up from=p1
produce tall warm-up from=pall
produce tdup warm-up from=pdup
settle
begin
produce t0 k{n} rate=15 count=420 from=p0
produce t1 k{n} rate=15 count=420 from=p1
produce tall k{n} rate=15 count=420 from=pall
produce tdup k{n} rate=15 count=420 from=pdup
run 3s
cut b2-b1
run 4s
pause b1
run 15s
heal all
resume b1
run 6s
settle
