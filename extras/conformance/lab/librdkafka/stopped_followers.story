# Both followers are stopped for longer than message.timeout.ms.
cluster brokers=3
topic to-plain assignment=1,2,3 min.insync.replicas=2
topic to-idempotent assignment=1,2,3 min.insync.replicas=2
producer plain client=librdkafka
producer idempotent client=librdkafka enable.idempotence=true
produce to-plain warm-up from=plain
produce to-idempotent warm-up from=idempotent
settle
begin
stop b2 b3
run 5s
# These records expire, and the next ones don't. The gap between them covers the time that a JVM takes to start.
produce to-plain k{n} rate=2 count=20 from=plain
produce to-idempotent k{n} rate=2 count=20 from=idempotent
run 40s
produce to-plain m{n} rate=2 count=20 from=plain
produce to-idempotent m{n} rate=2 count=20 from=idempotent
run 275s
start b2 b3
run 15s
settle
