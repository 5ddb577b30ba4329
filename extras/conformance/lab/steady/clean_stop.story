# The leader stops cleanly.
cluster brokers=3
topic t0 assignment=1,2,3 min.insync.replicas=2
topic t1 assignment=1,2,3 min.insync.replicas=2
topic tall assignment=1,2,3 min.insync.replicas=2
# A JVM's first leader changes are slow, so the leaders move ten times before the producers start.
reassign plan t0-0=2,3,1 t1-0=2,3,1 tall-0=2,3,1
elect preferred
settle
reassign plan t0-0=3,1,2 t1-0=3,1,2 tall-0=3,1,2
elect preferred
settle
reassign plan t0-0=1,2,3 t1-0=1,2,3 tall-0=1,2,3
elect preferred
settle
reassign plan t0-0=2,3,1 t1-0=2,3,1 tall-0=2,3,1
elect preferred
settle
reassign plan t0-0=3,1,2 t1-0=3,1,2 tall-0=3,1,2
elect preferred
settle
reassign plan t0-0=1,2,3 t1-0=1,2,3 tall-0=1,2,3
elect preferred
settle
reassign plan t0-0=2,3,1 t1-0=2,3,1 tall-0=2,3,1
elect preferred
settle
reassign plan t0-0=1,2,3 t1-0=1,2,3 tall-0=1,2,3
elect preferred
settle
reassign plan t0-0=2,3,1 t1-0=2,3,1 tall-0=2,3,1
elect preferred
settle
reassign plan t0-0=1,2,3 t1-0=1,2,3 tall-0=1,2,3
elect preferred
settle
producer p0 acks=0
producer p1 acks=1
producer pall acks=all
produce t0 warm-up from=p0
produce t1 warm-up from=p1
produce tall warm-up from=pall
settle
begin
produce t0 k{n} rate=15 count=150 from=p0
produce t1 k{n} rate=15 count=150 from=p1
produce tall k{n} rate=15 count=150 from=pall
run 3s
stop b1
run 7s
settle
