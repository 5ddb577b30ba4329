# After an unclean election, broker 1 truncates below its log start, and later leads again. It crashes before its next checkpoint and
# restarts with an empty log at the old log start. Its high watermark is there too, although broker 2 has nothing.
# Source: LogLoader.deleteSegmentsIfLogStartGreaterThanLogEnd; LogManager.truncateTo writes only the recovery points.
cluster brokers=2 controllers=3 log.initial.task.delay.ms=600000
topic t assignment=1,2
stop b2
settle
request produce b1 t-0 key=old{n} count=3
settle
request delete-records b1 t-0 before=3
settle
# A clean shutdown writes the checkpoint.
stop b1
settle
start b2
run until b2 state=running
elect unclean t-0
start b1
run until t-0 isr=1,2
elect preferred t-0
run 10s
expect b1.t-0 role=leader log-start=0 leo=0
crash b1
start b1
run 1s
expect t-0 isr=1,2
expect b1.t-0 role=leader log-start=3 leo=3 hw=3
expect b2.t-0 leo=0
