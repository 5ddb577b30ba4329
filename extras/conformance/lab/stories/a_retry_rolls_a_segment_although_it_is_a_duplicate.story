# A leader rolls before it recognises the duplicate, so the deleted record's segment is closed and can be removed.
cluster brokers=1 log.initial.task.delay.ms=1000 log.retention.check.interval.ms=1000
topic t assignment=1 segment.bytes=1048576
request produce b1 t-0 key=a size=600KB producer-id=7 sequence=0 as=first
request produce b1 t-0 key=a size=600KB producer-id=7 sequence=0 as=again
request delete-records b1 t-0 before=1 as=cut
run 3s
request list-offsets b1 t-0 at=max-timestamp as=newest
settle
