title = 内部细节
messagesHeading = 传输中或已挂起
noMessages = 无
more = 另有 { $count } 个
logEnd = LEO { $offset }
lastStable = LSO { $offset }
logStart = 始于 { $offset }
notHeardYet = Leader 尚未收到它的消息
followerLag = 落后 { DURATION($micros) }
highWatermarkWaitsFor = { COUNT($ids) ->
    [0] HW 等待：无
   *[other] HW 等待：Broker { $ids }
}
leaderKnowledge = { $offset ->
    [-1] Leader 在本 epoch 还没有收到 Broker { $follower } 的消息
   *[other] Broker { $follower } 的上一次拉取告诉 Leader：{ $offset } 之前的记录它都有了
}
active = 活跃
metadata = 元数据
metadataOffset = 偏移量 { $offset }
metadataBehind = 元数据 −{ $count }
everyBrokerHasMetadata = 运行中的 Broker 都已是最新
brokerBehind = Broker { $id } 缺 { $count } 条记录
elr = ELR { $ids }
minInsync = min.insync.replicas { $count }
sent = 已发 { $count }
acknowledged = 确认 { $count }
failed = 失败 { $count }
waiting = 累加器中 { $count }
inFlight = 在途 { $count }
position = { $offset ->
    [none] 位置 未知
   *[other] 位置 { $offset }
}
lag = 滞后 { $lag }
waitedFor = { $request }，已等 { DURATION($micros) }
connectionState = { $from } → { $to } { $state }
