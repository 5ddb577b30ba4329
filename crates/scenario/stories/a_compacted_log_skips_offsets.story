# Compaction removes the older records for each key, and the remaining records keep their offsets. Each replica compacts its log independently.
# Source: LogCleanerManager.cleanableOffsets; Cleaner.doClean.
cluster brokers=2 log.cleaner.backoff.ms=1000
topic prices assignment=1,2 segment.ms=100
producer shop
produce prices tea value=3 from=shop
run 1s
produce prices jam value=5 from=shop
run 1s
produce prices tea value=4 from=shop
run 1s
produce prices tea value=6 from=shop
run 1s
produce prices jam value=7 from=shop
settle
begin
say start "Five records hold the prices for two keys." "Only the latest price for each key matters. Here, each record is in its own log file, called a segment."
focus prices-0
expect b1.prices-0 offsets=0,1,2,3,4
run 20ms
config topic prices cleanup.policy=compact
run 2s
say compacted "Compaction has removed the two older prices for tea." "With cleanup.policy=compact, each broker's log cleaner does this independently. The remaining records keep their offsets, leaving gaps at 0 and 2."
focus prices-0
expect b1.prices-0 offsets=1,3,4
expect b2.prices-0 offsets=1,3,4
run 20ms
say active "The old price for jam is still there." "The new price is in the active segment, which the log cleaner never reads. That's why a key can appear more than once in a compacted log."
focus prices-0@1 prices-0@4
run 20ms
consumer till
consume prices-0 by=till
run until till received=3
say read "A consumer receives offsets 1, 3 and 4." "Fetching from a gap returns the next available record. Nothing is lost, but the log end offset, 5, no longer equals the number of records."
focus prices-0 till
expect till received=3
expect b1.prices-0 leo=5 values=jam:7,tea:6
run 20ms
---
   0.000000    -- Five records hold the prices for two keys.
   0.020000  > config topic prices cleanup.policy=compact
   0.020461  c1 sets cleanup.policy=compact
   0.020830  admin has the answer to IncrementalAlterConfigs
   0.490997  b1 compacts prices-0 below 4: records removed: 2, expired tombstones among them: 0
   0.491117  b2 compacts prices-0 below 4: records removed: 2, expired tombstones among them: 0
   2.020000    -- Compaction has removed the two older prices for tea.
   2.040000    -- The old price for jam is still there.
   2.060000  > consumer till
   2.060000  till starts
   2.060000  > consume prices-0 by=till
   2.062468  till reads prices-0 from 0, position 4
   2.063085  till reads prices-0 from 4, position 5
   2.063085    -- A consumer receives offsets 1, 3 and 4.
