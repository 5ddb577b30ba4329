# en: 78b64d74
requests =
    .AlterPartition = 变更 ISR
    .AlterPartitionReassignments = 迁移分区
    .ApiVersions = 你好
    .BeginQuorumEpoch = 我当选
    .BrokerHeartbeat = 心跳
    .BrokerRegistration = 我已启动
    .EndQuorumEpoch = 我卸任
    .AllocateProducerIds = 申请生产者 ID
    .InitProducerId = 申请生产者 ID
    .ListOffsets = 哪个偏移量？
    .Metadata = 谁是 Leader？
    .OffsetForLeaderEpoch = 我的 epoch 止于何处？
# en: f2e65117
responses =
    .AlterPartition = ISR 已变更
    .AlterPartitionReassignments = 已接受
    .ApiVersions = 你好
    .BeginQuorumEpoch = { "" }
    .BrokerHeartbeat = { "" }
    .BrokerRegistration = 已注册
    .EndQuorumEpoch = { "" }
    .AllocateProducerIds = 生产者 ID
    .InitProducerId = 生产者 ID
    .ListOffsets = 这个偏移量
    .Metadata = 各 Leader
    .OffsetForLeaderEpoch = 止于此偏移量
# en: 681cabb3
answer = 响应
