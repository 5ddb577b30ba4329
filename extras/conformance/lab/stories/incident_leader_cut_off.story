# The leader is cut off from the other servers, but not from the producers.
# Incident 2 of docs/find-loss.md, for a minimum ISR of 1 and of 2. Automatic topics make the lab use Java producers.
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
isolate b1
produce min1 key=paid from=to-min1
produce min2 key=paid from=to-min2
run until to-min1 acknowledged=2 max=100s
run until to-min2 acknowledged=2 max=100s
heal b1
run until min1-0 isr-size=3
run until min2-0 isr-size=3
settle
expect min1-0 leo=2 hw=2
expect min2-0 leo=2 hw=2
