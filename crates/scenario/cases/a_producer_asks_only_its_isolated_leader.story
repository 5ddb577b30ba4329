# The producer bootstraps from broker 1, but doesn't use that connection again. Its only other one goes to the isolated
# leader, so it never hears of the new one. Of 60 real producers against stand-in brokers, 59 asked only their leader.
# Source: NetworkClient.leastLoadedNode, Cluster.bootstrap.
cluster brokers=3
topic orders assignment=2,1,3 min.insync.replicas=2
producer shop acks=1
produce orders first from=shop
settle
begin
isolate b2
produce orders k{n} rate=1 count=420 from=shop
run 425s
heal all
settle
expect shop lost=420
