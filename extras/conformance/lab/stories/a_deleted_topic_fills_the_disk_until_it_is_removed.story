# The log of a deleted topic stays for log.segment.delete.delay.ms, so another topic's append finds no space.
cluster brokers=1
topic t assignment=1
topic u assignment=1
capacity b1 2800KB
request produce b1 t-0 key=a size=1MB as=a
request produce b1 t-0 key=b size=1MB as=b
settle
delete-topic t
settle
request produce b1 u-0 key=c size=1MB as=c
run 15s
