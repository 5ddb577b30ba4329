# With segment.ms the second record starts a segment, so retention by size can delete the first alone.
cluster brokers=1 log.initial.task.delay.ms=1000 log.retention.check.interval.ms=1000
topic t assignment=1 segment.ms=1000 retention.bytes=5000
request produce b1 t-0 key=a size=10KB as=a
run 3s
request produce b1 t-0 key=b size=10KB as=b
run 3s
request list-offsets b1 t-0 at=earliest as=start
request fetch b1 t-0 offset=0 as=gone
settle
