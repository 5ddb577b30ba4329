# The followers fall behind, and then the leader loses its disk, which stands in for a power loss.
# Incident 5 of docs/find-loss.md, for a minimum ISR of 1 and of 2. Automatic topics make the lab use Java producers.
cluster brokers=3 auto.create.topics.enable=true
topic min1 assignment=1,2,3 min.insync.replicas=1
topic min2 assignment=1,2,3 min.insync.replicas=2
producer to-min1 acks=all
producer to-min2 acks=all
begin
cut b1-b2
cut b1-b3
produce min1 key=paid from=to-min1
produce min2 key=paid from=to-min2
run until min1-0 isr=1
run until min2-0 isr=1
run until to-min1 acknowledged=1
expect to-min2 acknowledged=0
lose-disk b1
run until min1-0 leader=none
heal b1
start b1
run until min2-0 isr-size=3
settle
run until to-min2 acknowledged=1
expect b1.min1-0 leo=0
expect b2.min1-0 leo=0
expect b3.min1-0 leo=0
expect min2-0 leo=1
