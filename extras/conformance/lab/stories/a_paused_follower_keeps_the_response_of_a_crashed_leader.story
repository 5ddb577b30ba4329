# A Fetch response that is waiting in a paused follower's socket is still there after its sender has crashed.
# The long fetch wait keeps the follower's Fetch at the leader until D arrives, and the long session keeps it in the ISR.
# Source: recorded on 4.3.1.
cluster brokers=2 replica.fetch.wait.max.ms=15000 replica.lag.time.max.ms=60000 broker.session.timeout.ms=20000
topic orders assignment=1,2
produce orders A acks=1
run 100ms
begin
pause b2
produce orders D acks=1
run 100ms
crash b1
resume b2
run until b2.orders-0 role=leader max=30s
expect orders-0 leader=2 log=A,D
