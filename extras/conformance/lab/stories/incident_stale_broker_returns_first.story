# After an outage, the broker with the oldest data returns first.
# Incident 6 of docs/find-loss.md, for a minimum ISR of 1 and of 2. Automatic topics make the lab use Java producers.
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
stop b3
run until b3 state=down
produce min1 key=paid from=to-min1
produce min2 key=paid from=to-min2
run until to-min1 acknowledged=2 max=100s
run until to-min2 acknowledged=2 max=100s
crash b1
run until min2-0 leader=2
crash b2
run until min2-0 leader=none
start b3
run until b3 state=running
expect min1-0 leader=none
expect min2-0 leader=none
start b2
run until b2 state=running
start b1
run until min1-0 isr-size=3
run until min2-0 isr-size=3
settle
expect min1-0 leo=2 hw=2
expect min2-0 leo=2 hw=2
