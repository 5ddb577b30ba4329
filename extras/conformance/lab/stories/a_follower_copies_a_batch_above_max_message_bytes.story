# Only a leader checks max.message.bytes, so a new replica copies what was written before the limit fell.
cluster brokers=2
topic t assignment=1
request produce b1 t-0 key=a size=500KB as=before
settle
config topic t max.message.bytes=1000
settle
request produce b1 t-0 key=b size=500KB as=after
reassign t-0 replicas=1,2
run until t-0 isr=1,2
request fetch b2 t-0 offset=0 as=read
settle
