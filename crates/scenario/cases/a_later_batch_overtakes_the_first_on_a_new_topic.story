# Broker 3 rejects the first batch, because it doesn't know the new topic yet. It learns of the topic in time for the
# second, and accepts any sequence number from a producer that it doesn't know. No retry of the first can then succeed.
# Source: ProducerAppendInfo.checkSequence; KAFKA-15591.
cluster brokers=3 seed=3
topic older assignment=1,2,3/3,2,1
producer gate linger.ms=0
# With this seed, the producer asks broker 1 about the new topic.
produce older hello partition=0 from=gate
produce older hello partition=1 from=gate
settle
hold c1>b3:metadata
begin
topic tickets assignment=3,1,2 min.insync.replicas=2
run 300ms
hold gate>b3 only=requests
produce tickets first from=gate
run 400ms
produce tickets second from=gate
run 10ms
step gate>b3
release c1>b3:metadata
run 5ms
release all
run 5s
expect gate acknowledged=3 failed=0
run 2min
expect gate acknowledged=3 failed=1
