# After an unclean election, broker 1 truncates below its log start. It crashes before its next checkpoint and restarts with the old
# log start. Once it leads, broker 2 deletes the first three new records too, although they were acknowledged.
# Source: LogLoader.load; LogManager.truncateTo writes only the recovery points.
cluster brokers=2 log.initial.task.delay.ms=600000
topic t assignment=1,2
stop b2
settle
request produce b1 t-0 key=old{n} count=3 as=first
settle
request delete-records b1 t-0 before=3 as=deletion
settle
# A clean shutdown writes the checkpoint.
stop b1
settle
start b1
run until b1.t-0 role=leader
isolate b1
run until t-0 leader=none
start b2
run until b2 state=running
elect unclean t-0
heal all
run until t-0 isr=1,2
settle
expect b1.t-0 log-start=0 leo=0
request produce b2 t-0 key=new{n} count=3 as=second
settle
request produce b2 t-0 key=last as=third
settle
expect b1.t-0 log-start=0 hw=4
crash b1
run until t-0 isr=2
start b1
run until t-0 isr=1,2
settle
expect b1.t-0 log-start=3 leo=4
expect b2.t-0 log-start=0 leo=4
elect preferred t-0
run until t-0 leader=1
run 2s
settle
expect b2.t-0 log-start=3 leo=4
