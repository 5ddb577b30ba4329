# en: a6dd5a5d
title = 内部细节
# en: e089ad92
messagesHeading = 传输中或已挂起
# en: cbd76b6e
noMessages = 无
# en: 3b5c29dd
more = 另有 { $count } 个
# en: d43e6b87
logEnd = LEO { $offset }
# en: aabafdc4
lastStable = LSO { $offset }
# en: a69a3864
logStart = 始于 { $offset }
# en: 10015701
notHeardYet = Leader 尚未收到它的消息
# en: 4f3f2f8f
followerLag = 落后 { DURATION($micros) }
# en: 2ccde23e
highWatermarkWaitsFor = { COUNT($ids) ->
    [0] HW 等待：无
   *[other] HW 等待：Broker { $ids }
}
# en: 65c8af11
active = 活跃
# en: 78ad166e
metadata = 元数据
# en: 1dbad9ce
metadataOffset = 偏移量 { $offset }
# en: e652ed70
metadataBehind = 元数据 −{ $count }
# en: 18657e3e
everyBrokerHasMetadata = 运行中的 Broker 都已是最新
# en: 916dada8
brokerBehind = Broker { $id } 缺 { $count } 条记录
# en: c37adc31
elr = ELR { $ids }
# en: 034a8143
minInsync = min.insync.replicas { $count }
# en: cbb9f194
sent = 已发 { $count }
# en: 373fc19f
acknowledged = 确认 { $count }
# en: d60e4e98
failed = 失败 { $count }
# en: fb9f07ba
waiting = 累加器中 { $count }
# en: 5dd88313
inFlight = 在途 { $count }
# en: b9e8d252
position = { $offset ->
    [none] 位置 未知
   *[other] 位置 { $offset }
}
# en: d5d077be
lag = 滞后 { $lag }
# en: f1856711
waitedFor = { $request }，已等 { DURATION($micros) }
# en: 2133b883
connectionState = { $from } → { $to } { $state }
