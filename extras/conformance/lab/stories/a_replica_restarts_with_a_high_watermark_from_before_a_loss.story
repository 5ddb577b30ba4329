# An unclean election loses three records, and broker 1 truncates them. It crashes before its next checkpoint, restarts with the old
# high watermark, and takes a new record for committed that the leader does not.
# Source: Partition.createLog; ReplicaManager.checkpointHighWatermarks.
cluster brokers=3 replica.high.watermark.checkpoint.interval.ms=600000
topic t assignment=1,2,3
stop b2 b3
settle
request produce b1 t-0 key=lost{n} count=3 as=first
settle
# A clean shutdown writes the checkpoint. So does a start, which would race with the truncation: broker 1 is isolated instead.
stop b1
settle
start b1
run until b1.t-0 role=leader
isolate b1
run until t-0 leader=none
start b2
run until b2 state=running
elect unclean t-0
start b3
run until t-0 isr=2,3
heal all
run until t-0 isr=1,2,3
settle
expect b1.t-0 leo=0 hw=0
hold b3>b2:fetch
run 1s
request produce b2 t-0 key=new acks=1 as=second
run until b1.t-0 leo=1
hold b1>b2:fetch
crash b1
run until t-0 isr=2,3
start b1
run until b1 state=running
expect b2.t-0 leo=1 hw=0
expect b1.t-0 leo=1 hw=1
