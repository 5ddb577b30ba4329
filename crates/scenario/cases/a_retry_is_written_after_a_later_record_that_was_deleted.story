# A new leader does not know the producer, so it accepts its second record and then refuses the first. Once the second is
# deleted, a leader that never had it accepts the first. A crash brings the second back on broker 3, before the first.
# Source: ProducerAppendInfo.checkSequence, TransactionManager.canRetry, UnifiedLog.truncateFullyAndStartAt.
cluster brokers=3 log.initial.task.delay.ms=600000
topic t assignment=1,2,3
topic u assignment=2
producer app metadata.max.age.ms=1000 request.timeout.ms=300000 delivery.timeout.ms=600000
# The producer asks for metadata on this idle connection, while broker 1 keeps its first record waiting.
produce u hello rate=1 count=1 from=app
run until app acknowledged=1
hold b2>b1:fetch
hold b3>b1:fetch
run 1s
produce t first from=app
run 2s
cut b1-c1
run until t-0 leader=2
run 5s
produce t second from=app
run until app acknowledged=2
crash b1
heal all
release all
request produce b2 t-0 value=other
run 3s
request delete-records b2 t-0 before=2
run 3s
expect app acknowledged=2 failed=0
start b1
run until t-0 isr=1,2,3
elect preferred t-0
run until app acknowledged=3
crash b3
run until t-0 isr=1,2
hold b3>b1:fetch
start b3
run until b3 state=running
expect b3.t-0 log=second,other,first
