# Deleted records stay deleted once the log start is checkpointed, 30 s after the start, or their segment is gone.
# Source: LogManager.checkpointLogStartOffsets, LogLoader.load
cluster brokers=1
topic t assignment=1/1
request produce b1 t-0 value=a{n} count=5
request produce b1 t-1 value=b{n} count=2
request produce b1 t-1 value=c{n} count=2
run 1s
request delete-records b1 t-0 before=2
run 31s
request delete-records b1 t-0 before=4
retention b1 t-1 below=2
run 1s
crash b1
run 12s
start b1
run 5s
expect b1.t-0 log-start=2
expect b1.t-1 log-start=2
