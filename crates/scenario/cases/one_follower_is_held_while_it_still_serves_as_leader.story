# Two brokers follow each other. Holding the Fetches of one leaves the other's alone.
# Source: Partition.maybeIncrementLeaderHW, maybeShrinkIsr.
cluster brokers=2
topic t assignment=1,2/2,1
hold b2>b1:fetch only=requests
run 1s
produce t a partition=0 acks=1
produce t b partition=1 acks=1
run 1s
expect b2.t-0 log=
expect b1.t-1 log=b
get-offsets t
expect printed-line t:1:1
expect b1.t-0 hw=0 alter-partition-error=none
run until b1.t-0 alter-partition-error=NONE
expect t-0 isr=1
release all
settle
expect b2.t-0 log=a
