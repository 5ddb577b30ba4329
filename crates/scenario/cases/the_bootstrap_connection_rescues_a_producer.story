# The producer bootstraps from broker 1, and later learns from it that its isolated leader has been replaced. A Java
# producer whose only usable connection goes to that leader would lose all 420 records, as ours does if broker 1 leads.
# Differs: NetworkClient.leastLoadedNode, Cluster.bootstrap.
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
expect shop lost=300
