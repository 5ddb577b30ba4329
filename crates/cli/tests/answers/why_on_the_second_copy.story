# Once wrong: Asked about the second copy of a record, `why` only says that it is committed. Right: it repeats offset 0,
# because the producer retried without idempotence.
# ask: why data-0 1
# must: twice|duplicate|again|offset 0
# must: Why is record x in the log twice
# must: Broker 1 went down before responding\. (Client|The) \S+ lost the connection
# must: enable\.idempotence=true
cluster brokers=3
topic data assignment=1,2,3 min.insync.replicas=2
producer plain acks=all enable.idempotence=false
begin
produce data x from=plain
run until b2.data-0 leo=1
crash b1
run 15s
expect data-0 log=x,x
