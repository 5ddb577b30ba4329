# The leader is paused for 80 s, under steady traffic.
cluster brokers=3
topic to-plain assignment=1,2,3 min.insync.replicas=2
topic to-idempotent assignment=1,2,3 min.insync.replicas=2
# A JVM's first leader changes are slow, so the leaders move ten times before the producers start.
reassign plan to-plain-0=2,3,1 to-idempotent-0=2,3,1
elect preferred
settle
reassign plan to-plain-0=3,1,2 to-idempotent-0=3,1,2
elect preferred
settle
reassign plan to-plain-0=1,2,3 to-idempotent-0=1,2,3
elect preferred
settle
reassign plan to-plain-0=2,3,1 to-idempotent-0=2,3,1
elect preferred
settle
reassign plan to-plain-0=3,1,2 to-idempotent-0=3,1,2
elect preferred
settle
reassign plan to-plain-0=1,2,3 to-idempotent-0=1,2,3
elect preferred
settle
reassign plan to-plain-0=2,3,1 to-idempotent-0=2,3,1
elect preferred
settle
reassign plan to-plain-0=1,2,3 to-idempotent-0=1,2,3
elect preferred
settle
reassign plan to-plain-0=2,3,1 to-idempotent-0=2,3,1
elect preferred
settle
reassign plan to-plain-0=1,2,3 to-idempotent-0=1,2,3
elect preferred
settle
producer plain client=librdkafka
producer idempotent client=librdkafka enable.idempotence=true
produce to-plain warm-up from=plain
produce to-idempotent warm-up from=idempotent
settle
begin
produce to-plain k{n} rate=15 count=1275 from=plain
produce to-idempotent k{n} rate=15 count=1275 from=idempotent
run 3s
pause b1
run 80s
resume b1
run 10s
settle
