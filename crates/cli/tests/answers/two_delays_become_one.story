# ask: why
# must: by up to 400 ms
# Only the link to broker 3 adds 400 ms.
cluster brokers=3
topic parcels assignment=1,2,3
begin
slow b1-b2 by=20ms
slow b1-b3 by=400ms
run 2s
