# A leader stops cleanly, but learns of its successor 100 ms late. The acks=1 records that it accepts meanwhile are lost.
# Source: observed on 4.3.1, which lost one or two records at this rate.
cluster brokers=3
topic t assignment=1,2,3 min.insync.replicas=2
producer one acks=1
producer safe acks=all
produce t a{n} rate=15 count=90 from=one
produce t b{n} rate=15 count=90 from=safe
slow c1>b1:metadata by=100ms
run 3s
stop b1
settle
expect one acknowledged=90 lost=1..2
expect safe acknowledged=90 lost=0
