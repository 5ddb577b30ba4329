# While a follower is down, retention by size deletes the records it lacks. Its Fetch is out of range, so it empties its log and
# continues at the leader's log start. Retention by time then deletes the rest.
cluster brokers=2
topic t assignment=1,2 min.insync.replicas=1 segment.bytes=1048576 retention.bytes=1500000

produce t old{n} count=2 size=600KB
settle
stop b2
settle
produce t new{n} count=6 size=600KB
settle
run until b1.t-0 log-start=5 max=6min
expect b2.t-0 log-start=0 leo=2
hold b2>b1:fetch
start b2
run until b2 state=running
run 1s
step b2>b1:fetch
release b2>b1:fetch
run until t-0 isr=1,2
expect b2.t-0 log-start=5 leo=8
config topic t retention.ms=1000
run until b2.t-0 log-start=8 max=6min
expect b2.t-0 log-start=8 leo=8
