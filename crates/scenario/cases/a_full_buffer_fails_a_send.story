# buffer.memory is 32 MiB, so send() blocks and fails after max.block.ms (BufferPool.allocate).
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop
produce orders warm from=shop
settle
begin
crash b1 b2 b3
produce orders k{n} count=200 size=500KB from=shop
run 90s
start b1 b2 b3
run 60s
expect shop failed=1 error=BufferExhaustedException acknowledged=200
