# Linux writes a dirty page within about 35 s (vm.dirty_expire_centisecs, vm.dirty_writeback_centisecs).
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
produce orders A
settle
run 2min
begin
power-loss b1 b2 b3
run 15s
start b1 b2 b3
run 30s
expect producer lost=0
