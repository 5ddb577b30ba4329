# A quorum can begin with given ids, leader and epoch, beside restored partitions.
# Source: MetadataQuorumCommand.handleDescribeStatus.
cluster brokers=3 controller-ids=100,101,102 active=101 quorum-epoch=47
given partition t-0 leader=2 replicas=1,2,3 isr=2,1
restore down=3
crash c102
expect t-0 leader=2 isr=1,2 hw=3
describe-quorum
expect printed-line "LeaderId:               101" "LeaderEpoch:            47"
