footer = { $story } · { CLOCK($time) } s · Highwater
title = { $story }，{ CLOCK($time) } s
outcome = 最终：{ $outcome }
clusterSize = { $brokers } 个 Broker 上的 { $partitions } 个分区。
titleWithHeadline = { $story }，{ CLOCK($time) } s：{ $headline }
