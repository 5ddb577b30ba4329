# A writer adds 500 KB/s and the move is throttled to 250 KB/s, so the new replica falls further behind. With a higher throttle
# it catches up while the writer goes on.
cluster brokers=2
topic t assignment=1
producer app

produce t old{n} count=16 size=250KB from=app
settle
produce t new{n} count=110 size=250KB rate=2 from=app
reassign t-0 replicas=1,2 throttle=250KB/s
run 20s
expect t-0 isr=1 adding=2
run 15s
expect t-0 isr=1 adding=2
reassign verify t-0=1,2
expect printed-line "Reassignment of partition t-0 is still in progress."
reassign t-0 replicas=1,2 throttle=20MB/s
run until t-0 reassigning=false
run until app acknowledged=126
settle
expect t-0 isr=1,2 leo=126 hw=126
