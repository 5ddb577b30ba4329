# A combined node stops its broker first and its controller last, so a rolling restart keeps both available.
# Source: KafkaRaftServer.shutdown.
cluster brokers=3 controllers=3 process.roles=broker,controller
topic t assignment=1,2,3
settle
begin
roll b1 c2 b3
expect quorum state=active
expect t-0 isr=1,2,3
isolate b1
run 20s
expect t-0 isr=2,3
expect quorum state=active
pause c2
expect b2 state=paused
expect quorum state=no-majority
