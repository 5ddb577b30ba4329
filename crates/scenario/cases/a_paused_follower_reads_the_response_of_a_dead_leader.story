# D has been in both followers' sockets for 2 s when the leader crashes.
# Source: observed on 4.3.1; docs/trust.md describes the measurement.
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer producer acks=1
produce orders A
settle
run 100ms
begin
pause b2 b3
produce orders D
run 2s
crash b1
resume b2 b3
run 15s
expect producer lost=0
