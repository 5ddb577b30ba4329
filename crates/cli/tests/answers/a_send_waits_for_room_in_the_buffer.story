# The one batch that fits never completes. Source: BufferPool.allocate.
# ask: explain
# must: has filled its buffer.memory
# must: BufferExhaustedException
# must-not: No attempt succeeded
# ask: why shop --at 11s
# must: blocked in send.., because earlier batches have filled its .* of buffer.memory.* fail in 50.* s
# must-not: waiting for metadata about
cluster brokers=3
topic orders assignment=1,2,3 min.insync.replicas=2
producer shop buffer.memory=16384
produce orders warm from=shop
settle
begin
pause b1 b2 b3
produce orders A from=shop
run 1s
produce orders B from=shop
run 70s
