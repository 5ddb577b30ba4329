# Topic a still has two replicas in sync, and topic b only one.
# ask: why
# must: lowering min.insync.replicas to 2 on a lets
# must: lowering min.insync.replicas to 1 on b lets
cluster brokers=4
topic a assignment=1,2,3,4 min.insync.replicas=3
topic b assignment=1,2,3 min.insync.replicas=2
producer shop
produce a w from=shop
produce b w from=shop
settle
begin
lose-disk b2 b3
run 15s
produce a k from=shop
produce b k from=shop
run 10s
