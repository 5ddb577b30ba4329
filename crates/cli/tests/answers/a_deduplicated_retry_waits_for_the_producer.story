# The new leader has the record, so the rest of the wait is for the producer's timeout and its retry.
# ask: why shop
# must: waiting for the producer to resend it
# must-not: waiting for a response to reach the producer
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders w from=shop
settle
begin
produce orders k from=shop
run until b2.orders-0 leo=2
power-loss b1
run 40s
