# A Fetch that is queued behind a connection attempt fails after request.timeout.ms, even if the attempt goes on. The
# consumer then asks the leader again.
# Source: ConsumerNetworkClient.failExpiredRequests; AbstractFetch.handleFetchFailure.
cluster brokers=3 racks=a,b,c replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector
topic t assignment=1,2,3 min.insync.replicas=2
consumer near client.rack=c request.timeout.ms=2000
produce t A
consume t-0 by=near
run 3s
begin
split near,b1,b2 b3
produce t B acks=1
run until t-0 isr=1,2 hw=2 max=1min
run 3s
expect near received=2
