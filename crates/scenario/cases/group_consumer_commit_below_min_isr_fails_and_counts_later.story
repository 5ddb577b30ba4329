# The coordinator appends without checking min ISR, and waits for the high watermark. Source: CoordinatorPartitionWriter.
cluster brokers=3 offsets.topic.num.partitions=1
topic __consumer_offsets assignment=2,3 min.insync.replicas=2
topic t assignment=1,3
consumer a group.id=g group.protocol=consumer auto.offset.reset=earliest enable.auto.commit=false default.api.timeout.ms=8000
subscribe t by=a
produce t k{n} count=3
settle
stop b3
settle
begin
commit by=a mode=async
run until a commit=RetriableCommitFailedException
expect time at=5s..5.1s
commit by=a
run until a commit=TimeoutException
expect g.t-0 saved=-1
start b3
settle
expect g.t-0 saved=3 lag=0
