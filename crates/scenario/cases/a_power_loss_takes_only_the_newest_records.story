# Linux writes a dirty page after 30 to 35 s (vm.dirty_expire_centisecs, vm.dirty_writeback_centisecs).
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders A
settle
run 6s
produce orders B
settle
run 29500ms
begin
power-loss b1 b2 b3
expect b1.orders-0 log=A and b2.orders-0 log=A and b3.orders-0 log=A
