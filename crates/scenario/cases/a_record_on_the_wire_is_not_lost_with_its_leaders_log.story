# D has left the leader when that loses power. No disk has it for 190 ms, but both followers are going to get it.
# Source: observed on 4.3.1 that a response on the wire outlives its sender; docs/trust.md describes the measurement.
cluster brokers=3
topic orders assignment=1,2,3
producer producer acks=1
produce orders C
settle
run 10ms
slow b1-b2 by=240ms where=wire
slow b1-b3 by=240ms where=wire
begin
produce orders D
run 50ms
power-loss b1
expect producer acknowledged=2 lost=0
expect b2.orders-0 leo=1
run 100ms
expect producer lost=0
run 12s
expect orders-0 leader=2 log=C,D
expect producer lost=0
