# ask: why
# must: remove retries=3 from “till”, and raise delivery.timeout.ms from 8000 to 120000
# Right answer: the outage outlasts the delivery timeout too, so the send fails without retries=3 as well. Both settings must change.
# Source: the same story without the retries setting ends with a TimeoutException.
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
producer till retries=3 request.timeout.ms=3000 delivery.timeout.ms=8000
produce tickets first from=till
settle
begin
stop b2 b3
run 5s
produce tickets second from=till
run 20s
start b2 b3
run 10s
expect till failed=1
