# ask: why
# must: One send from “till” also failed.*\n *To keep trying for longer, remove retries=3
# must-not: (?s)remove retries.*also failed
# Right answer: retries have no effect on the ISR. They could only save the failed send, which has to be named before the advice.
# Source: the same story without the retries setting ends with the same ISR.
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
producer till retries=3
produce tickets first from=till
settle
begin
stop b2 b3
run 5s
produce tickets second from=till
run 10s
expect tickets-0 isr=1
