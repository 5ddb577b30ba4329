# en: 7639fbfe
footer = { $story } · { CLOCK($time) } s · Highwater
# en: b043e086
title = { $story }，{ CLOCK($time) } s
# en: 12e0b837
outcome = 最终：{ $outcome }
# en: 5ffdc5b3
clusterSize = { $brokers } 个 Broker 上的 { $partitions } 个分区。
# en: 9de874c7
titleWithHeadline = { $story }，{ CLOCK($time) } s：{ $headline }
