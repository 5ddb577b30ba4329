# Once wrong: All three requests were sent 3 s ago. `why` dates the one being served from when the broker read it, and
# repeats its causes. Right: "shop sent Produce to broker 1 3 s ago".
# ask: why shop
# must-not: broker 1 to respond to a Produce request sent (\d+ ms|[01](\.\d+)? s) ago
# must: broker 1 to respond to a Produce request sent (3|2\.99) s ago
# must-not: (orders-0 advances from \d+ to 3[\s\S]*){2}
cluster brokers=2
topic orders assignment=1,2
producer shop
produce orders a from=shop
settle
slow b1-b2 by=1s
begin
produce orders o{n} count=3 size=20KB from=shop
run 3s
expect shop acknowledged=2
