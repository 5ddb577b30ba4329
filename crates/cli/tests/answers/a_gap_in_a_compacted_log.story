# A newer record has replaced the first. The last one is in the segment that the cleaner leaves alone.
# ask: why prices-0 0
# must: has the same key
# must-not: [Ll]ost
# ask: why prices-0 4
# must: active segment
cluster brokers=2 log.cleaner.backoff.ms=1000
topic prices assignment=1,2 segment.ms=100
producer shop
produce prices tea value=3 from=shop
run 1s
produce prices jam value=5 from=shop
run 1s
produce prices tea value=4 from=shop
run 1s
produce prices tea value=6 from=shop
run 1s
produce prices jam value=7 from=shop
settle
begin
config topic prices cleanup.policy=compact
run 2s
