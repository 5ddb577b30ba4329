# Once wrong: A record is stored twice after a failover, and no sentence says so. Right: "Record x is in the log twice",
# and why: no answer came, and the producer is not idempotent.
# ask: explain
# must: twice|duplicate
# must: Record x is in data-0 twice
# must: without idempotence
cluster brokers=3
topic data assignment=1,2,3 min.insync.replicas=2
producer plain acks=all enable.idempotence=false
begin
produce data x from=plain
run until b2.data-0 leo=1
crash b1
run 15s
expect data-0 log=x,x
