# A segment goes only if the rest is still at least retention.bytes. The first check is after 30 s, and files go 60 s later.
# Source: UnifiedLog.deleteRetentionSizeBreachedSegments; LogManager.startup; LogConfig.DEFAULT_FILE_DELETE_DELAY_MS.
cluster brokers=1
topic small assignment=1 segment.bytes=1048576 retention.bytes=2500000
topic large assignment=1 retention.bytes=2500000
produce small k{n} count=5 size=1MB
produce large k{n} count=5 size=1MB
run until small-0 log-start=1..
expect time at=30s..31s
expect small-0 log=k2,k3,k4
label deleted
expect b1 disk-used=10MB..10.001MB
run until b1 disk-used=8MB..8.001MB max=61s
expect time since=deleted at=60s
# With the default segment.bytes all records are in one segment, which would leave too little.
expect large-0 log-start=0
