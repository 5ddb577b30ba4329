# 1.5 GB fill one default segment and a part of the next. After DeleteRecords the retention task removes the first.
# Source: UnifiedLog.deleteOldSegments; observed on 4.3.1 with 1.1 GB and default settings.
cluster brokers=1
topic orders assignment=1
produce orders o{n} count=1500 size=1MB
settle
begin
request delete-records b1 orders-0
run 8min
expect b1 disk-used=0B..500MB
