# ask: why
# must: One of those records was stored anyway, so sending it again would duplicate it
# ask: explain
# must: One of those records was stored anyway
# Two sends fail. The first is in the log, and is committed once the link heals.
cluster brokers=3
topic invoices assignment=1,2,3 min.insync.replicas=2
producer billing
stop b3
settle
begin
cut b2-b1
produce invoices early from=billing
run 50s
produce invoices late from=billing
run 130s
heal all
start b3
run 40s
expect billing failed=2
expect invoices-0 log=early hw=1
