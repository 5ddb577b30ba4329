# Two attempts take about 60 s, so delivery.timeout.ms is never reached.
# ask: why shop
# must: 2 more attempts fail
# must-not: still waiting in 1\d\d(\.\d)? s
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
producer shop acks=all retries=1
produce t a from=shop
settle
begin
crash b2 b3
produce t b from=shop
run 15s
