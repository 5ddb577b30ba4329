# The high watermark was 1 and is now 0, but A is still committed.
# ask: why orders-0
# must: was 1 and is now 0
# must: still committed
# must-not: doesn't move backwards
# ask: why orders-0 0
# must: still committed
# must-not: not committed|isn't committed
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop acks=all
begin
produce orders A from=shop
run until shop acknowledged=1
expect b1.orders-0 hw=1
crash b1
run until b2.orders-0 role=leader
expect b2.orders-0 hw=0
