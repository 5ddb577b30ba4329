# The leader is restarted while producers keep sending, and its metadata is late.
# Incident 1 of docs/find-loss.md, for a minimum ISR of 1 and of 2. Automatic topics make the lab use Java producers.
cluster brokers=3 auto.create.topics.enable=true
topic min1 assignment=1,2,3 min.insync.replicas=1
topic min2 assignment=1,2,3 min.insync.replicas=2
producer to-min1 acks=all
producer to-min2 acks=all
begin
produce min1 key=A from=to-min1
produce min2 key=A from=to-min2
run until to-min1 acknowledged=1
run until to-min2 acknowledged=1
hold c1>b1:metadata
produce min1 key=k{n} rate=10 count=150 from=to-min1
produce min2 key=k{n} rate=10 count=150 from=to-min2
stop b1
run until b1 state=down
release all
run until to-min1 acknowledged=151
run until to-min2 acknowledged=151
start b1
run until min1-0 isr-size=3
run until min2-0 isr-size=3
settle
expect min1-0 leo=151 hw=151
expect min2-0 leo=151 hw=151
