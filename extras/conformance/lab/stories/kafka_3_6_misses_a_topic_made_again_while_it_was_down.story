# The broker deletes the old log, and creates no new one (KAFKA-14616).
cluster brokers=3 kafka=3.6
topic orders assignment=1,2,3
producer shop
produce orders old-{n} count=3 from=shop
settle
stop b3
run until b3 state=down
settle
delete-topic orders as=deletion
settle
print deletion
topic orders assignment=1,2,3
settle
produce orders new-0 from=shop
settle
start b3
run 5s
settle
expect orders-0 isr=1,2
