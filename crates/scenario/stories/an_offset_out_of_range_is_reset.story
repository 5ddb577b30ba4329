# Retention doesn't wait for consumers. If a consumer's offset has been deleted, auto.offset.reset determines where it resumes.
# Source: UnifiedLog.deleteOldSegments; LocalLog.read; FetchCollector.handleInitializeErrors.
cluster brokers=2 offsets.topic.num.partitions=1 log.retention.check.interval.ms=1000 log.initial.task.delay.ms=1000
topic orders assignment=1,2 retention.ms=30000
topic __consumer_offsets assignment=2,1
producer shop
consumer app group.id=billing
consumer report group.id=audit auto.offset.reset=earliest
consume orders-0 by=app
consume orders-0 by=report
produce orders a{n} count=2 from=shop
run until billing.orders-0 saved=2
run until audit.orders-0 saved=2
crash app
crash report
produce orders b{n} count=2 from=shop
settle
begin
say start "Two consumers are down, and both have committed offset 2." "They haven't read b0 and b1 yet. This topic keeps records for 30 seconds, whether or not anyone has read them."
focus orders-0 saved-offsets
expect orders-0 log-start=0 hw=4
run until orders-0 log-start=4
run 2s
produce orders c{n} count=2 from=shop
settle
say deleted "The log now starts at offset 4, so offset 2 is gone." "Retention has deleted the first four records, and two new ones have arrived since. Both committed offsets are still 2."
focus orders-0 saved-offsets
expect orders-0 log-start=4 hw=6
expect billing.orders-0 saved=2
run 200ms
start report
run until report.orders-0 position=6
say earliest "The report consumer resets to the start of the log." "Its fetch from offset 2 failed with OFFSET_OUT_OF_RANGE. With auto.offset.reset=earliest, it reads c0 and c1 and misses only the deleted records."
focus orders-0 report
expect report received=4
run 200ms
start app
run until app.orders-0 position=6
run 200ms
say latest "The app consumer jumps to the end, skipping c0 and c1." "The default, auto.offset.reset=latest, silently skips even records that still exist. If it were set to none, poll() would throw OffsetOutOfRangeException."
focus orders-0 app
expect app received=2
run 20ms
---
   0.000000    -- Two consumers are down, and both have committed offset 2.
  30.488346  b1 deletes of orders-0: log start 0 → 4
  30.488346  b1 deletes segments of orders-0 by time: 1 with 222B
  30.488466  b2 deletes of orders-0: log start 0 → 4
  30.488466  b2 deletes segments of orders-0 by time: 1 with 222B
  32.488346  > produce orders c{n} count=2 from=shop
  32.493346  shop sends 2 records of orders-0 to b1
  32.493720  b1 appends 4..5 of orders-0: leo 6, hw 4, epoch 0
  32.494054  b2 copies 4..5 of orders-0: leo 6, hw 4, epoch 0
  32.494472  b1 hears that b2 is at 6 of orders-0 (knew 4)
  32.494472  b1 (leader) orders-0: hw 4 → 6
  32.494472  b1 answers the produce of shop to orders-0: NONE
  32.494771  shop is told: 2 records acknowledged, from 4 of orders-0
  32.994806  b2 (follower) orders-0: hw 4 → 6
  32.994806    -- The log now starts at offset 4, so offset 2 is gone.
  33.194806  > start report
  33.194806  report starts
  33.197420  report starts orders-0 at 2
  33.199262  report resets orders-0: position 2 → 4
  33.199876  report reads orders-0 from 4, position 6
  33.199876    -- The report consumer resets to the start of the log.
  33.399876  > start app
  33.399876  app starts
  33.402439  app starts orders-0 at 2
  33.404290  app resets orders-0: position 2 → 6
  33.604290    -- The app consumer jumps to the end, skipping c0 and c1.
