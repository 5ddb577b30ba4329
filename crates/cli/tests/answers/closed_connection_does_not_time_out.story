# From librdkafka issue 381. The connection was reset, so no time-out ends the wait for the answer.
# ask: why p
# must: The connection from “p” to broker 1 has closed
# must-not: socket.timeout.ms
cluster brokers=3
topic t assignment=1,2,3
producer p client=librdkafka retries=0
produce t w from=p
settle
begin
produce t k{n} count=200 rate=200 from=p
run 300ms
lose b1>p
run 3s
