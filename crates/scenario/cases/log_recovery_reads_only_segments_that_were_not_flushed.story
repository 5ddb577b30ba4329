# Rolling a segment flushes it, and the recovery point is checkpointed after 30 s. So only the last 1 MB of 5 is read again.
# Source: LogLoader.recoverLog; UnifiedLog.roll; LogManager.checkpointLogRecoveryOffsets.
cluster brokers=2
topic t assignment=1,2 segment.bytes=1048576
produce t k{n} count=5 size=1MB
run 31s
bandwidth b2 100KB/s only=disk
crash b2
run 11s
begin
start b2
run until b2 disk=recovering
label began
expect b2 state=fenced
run until b2 disk=ok
expect time since=began at=10s..10.01s
run until t-0 isr=1,2
