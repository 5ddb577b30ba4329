# Without a majority a dead broker stays leader and in every ISR.
# Source: observed on 4.3.1.
cluster brokers=3 controllers=3
topic t assignment=1,2,3/3,1,2
settle
begin
crash c2 c3
run 6s
crash b3
run 50s
expect t-1 leader=3 isr=1,2,3
expect t-0 isr=1,2,3
request produce b1 t-0 value=a acks=1 as=one
request produce b1 t-0 value=b acks=all timeout=2s as=every
run 3s
expect one error=NONE base-offset=0
expect every error=REQUEST_TIMED_OUT base-offset=1
