# One slow disk of three delays nothing; two do.
# Source: LeaderState.maybeUpdateHighWatermark.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
slow-disk c3 by=300ms
topic u assignment=1 as=quick
run 30ms
expect quick error=NONE
slow-disk c2 by=300ms
topic v assignment=1 as=slow
run 300ms
expect slow error=waiting
settle
expect slow error=NONE
