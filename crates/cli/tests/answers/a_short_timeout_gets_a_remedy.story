# ask: why
# must: To outlast the failure of any one broker, raise message.timeout.ms on \S+ from 5000 to 300000
# must-not: stored anyway, so
# A send fails because its timeout is shorter than a failover.
cluster brokers=3
topic invoices assignment=1,2,3 min.insync.replicas=2
producer billing client=librdkafka message.timeout.ms=5000
produce invoices first from=billing
settle
begin
crash b1
produce invoices second from=billing
run 20s
start b1
run 20s
expect billing failed=1
