# Without retries, the send fails at the request timeout, in 15 s and not in 105 s.
# ask: why shop
# must: still waiting in 15 s \(request.timeout.ms\)
# must-not: still waiting in 1\d\d(\.\d)? s
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
producer shop acks=all retries=0
produce t a from=shop
settle
begin
crash b2 b3
produce t b from=shop
run 15s
