# Brokers go on without a controller, and so should what a story can ask and do. 
# Source: observed on 4.3.1: a leader that has no controller answers acks=all with NONE. With `cut c1` in place of `crash c1` all of this holds.
cluster brokers=3
topic t assignment=1,2,3
request produce b1 t-0 value=a as=p1
run 1s
crash c1
run 1s
expect b1.t-0 role=leader leo=1
request produce b1 t-0 value=b as=p2
run 1s
expect p2 error=NONE base-offset=1
