# Deleted records are readable again after kill -9, without their leader epochs; a clean stop writes the log start down.
# Source: LogLoader.load, LogManager.shutdown.
cluster brokers=1
topic t assignment=1
request produce b1 t-0 value=a{n} count=3 as=first
settle
request produce b1 t-0 value=b{n} count=2
settle
request delete-records b1 t-0 before=3
settle
crash b1
run until t-0 leader=none
start b1
settle
request list-offsets b1 t-0 at=earliest as=back
request fetch b1 t-0 offset=0
run 1s
expect back offset=0
request delete-records b1 t-0 before=3
settle
stop b1
settle
start b1
settle
request list-offsets b1 t-0 at=earliest as=gone
run 1s
expect gone offset=3
