# A copy of a raw idempotent batch is recognised, nothing is lost.
# Source: observed on 4.3.1: the copy is answered with NONE and base offset 0, and one record is kept.
cluster brokers=3
topic t assignment=1,2,3
request produce b1 t-0 value=a0 producer-id=7 sequence=0 as=first
run 1s
request produce b1 t-0 value=a0 producer-id=7 sequence=0 as=copy
run 1s
expect copy error=NONE base-offset=0
expect b1.t-0 leo=1 hw=1
