# ask: explain
# must: the controller will fence it within about 9 s \(broker.session.timeout.ms\)
# must-not: replica.lag.time.max.ms
# Right answer: the follower's heartbeats have stopped too, so the controller fences it within about 9 s. The 30 s lag rule never acts.
# Source: the expect line, and the run's own event, which names the session timeout.
cluster brokers=3
topic tickets assignment=1,2,3 min.insync.replicas=2
producer till
produce tickets first from=till
settle
begin
isolate b3
run 1s
produce tickets second from=till
run 12s
expect tickets-0 isr=1,2 hw=2
