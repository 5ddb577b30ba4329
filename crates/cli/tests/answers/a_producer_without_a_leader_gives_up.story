# The producer retries until delivery.timeout.ms, not until a leader responds.
# ask: explain
# must: gives up when delivery\.timeout\.ms expires
# must-not: until a leader responds
cluster brokers=2
topic orders assignment=1
producer shop
produce orders w from=shop
settle
crash b1
run 15s
begin
produce orders A from=shop
run 130s
expect shop failed=1
