# Once wrong: The consumer waits for its follower's high watermark. `why` explains why that follower is in the ISR
# instead. Asked about the record (`why canary-0 b2 1`), it says "it may be read" and, two lines on, "near may not read"
# it. Right: the leader is at 2, broker 2 at 1; a follower learns it only from a fetch response, due in about 300 ms.
# ask: why near
# must: fetch response|parked on the leader \(broker 1\)
# ask: why canary-0 b2 1
# must: A follower only serves records below its own high watermark, which is currently 1
# must-not: it can be read|near can't read
cluster brokers=2 racks=a,b replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
topic canary assignment=1,2
consumer near client.rack=b
consume canary-0 by=near
produce canary warm
run 3s
begin
produce canary ping
run 200ms
expect canary-0 hw=2
expect b2.canary-0 leo=2 hw=1
