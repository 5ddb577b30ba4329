# Linux writes a file 30 to 35 s after it became dirty. The next append makes it dirty again (fs/fs-writeback.c).
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders A
settle
run 36s
produce orders B
settle
run 29s
begin
power-loss b1 b2 b3
expect b1.orders-0 log=A and b2.orders-0 log=A and b3.orders-0 log=A
