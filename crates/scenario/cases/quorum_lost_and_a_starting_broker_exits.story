# Without a majority a broker cannot register, and exits after 60 s.
# Source: observed on 4.3.1.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
crash c2 c3
run 6s
crash b3
start b3
run 59s
expect b3 state=starting
run 2s
expect b3 state=down
