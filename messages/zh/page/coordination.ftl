# en: 75b8cc50
requests =
    .FindCoordinator = 谁是协调器？
    .JoinGroup = 加入
    .SyncGroup = 我的分区？
    .Heartbeat = 心跳
    .ConsumerGroupHeartbeat = 心跳
    .LeaveGroup = 退出
    .OffsetCommit = 保存偏移量
    .OffsetFetch = 存到哪了？
    .TxnOffsetCommit = 偏移量
    .AddPartitionsToTxn = 加入事务
    .AddOffsetsToTxn = 加入消费组
    .EndTxn = 结束事务
    .WriteTxnMarkers = 写入标记
# en: b39995c9
responses =
    .FindCoordinator = 这个 Broker
    .JoinGroup = 已加入
    .SyncGroup = 分配结果
    .Heartbeat = { "" }
    .ConsumerGroupHeartbeat = 分配结果
    .LeaveGroup = 已退出
    .OffsetCommit = 偏移量已保存
    .OffsetFetch = 已存偏移量
    .TxnOffsetCommit = 待定
    .AddPartitionsToTxn = 已加入
    .AddOffsetsToTxn = 已加入
    .EndTxn = 已决定
    .WriteTxnMarkers = 标记已写入
# en: d7b52c11
vote = { $isPreVote ->
    [true] 你会投我吗？
   *[false] 请投我
}
# en: 2a802c65
voteAnswer = { $isGranted ->
    [true] 同意
   *[false] 拒绝
}
# en: cd387ab7
fetch = 拉取 { $offset }
# en: 214c2238
diverging = 请截断日志
# en: 78ad166e
metadata = 元数据
