# en: e755e36e
title = 持久性台账
# en: a781ec8a
viewSelector = 显示内容
# en: 7e8fb6d9
views =
    .records = 记录
    .costs = 开销
# en: 7b2a7936
caption = 交给 send() 的每条记录占一行，最新的在前
# en: 3ded0740
columns =
    .record = 记录
    .producer = 生产者
    .with = acks
    .place = 分区 @ 偏移量
    .told = 生产者得到的答复
    .copies = 各 Broker 的副本
    .fate = 状态
# en: c66800f0
noneYet = 还没有发送过记录。
# en: 868445be
historyLabel = { $record } 的去向
# en: 4c08a602
inPageCache = 在页缓存中
# en: b806e482
onDisk = 已刷盘
# en: d1387e63
noCopy = 无副本
# en: 81e4705b
processDown = 进程已停止
# en: 82d168ab
showFlushed = 在舞台上显示已刷盘的数据
# en: 8094fdc4
formerPlace = { $partition }，曾在 @ { $offset }
# en: 31df8937
acknowledged = 成功，用时 { DURATION($micros) }
# en: faf3d34f
failed = { $error }，用时 { DURATION($micros) }
# en: e237ca1b
timedOut = 超时，用时 { DURATION($micros) }
# en: eba2d6a7
noResult =
    .nothing = 暂无
    .unasked = 无（acks=0）
    .unknown = 无：连接断开
# en: 31876cde
copy = { $process ->
    [down] Broker { $broker }：{ $place }, 进程已停止
    [paused] Broker { $broker }：{ $place }，进程已暂停
   *[other] Broker { $broker }：{ $place }
}
# en: 22e95a6b
fates =
    .waiting = 传输中
    .uncommitted = 未提交
    .committed = 已提交
    .undecided = 未定
    .not-stored = 未存储
    .lost = 已丢失
# en: 03d3013b
aborted = 已存储，已中止
# en: 1579ae5e
inOpenTransaction = { $fate }，事务未结束
# en: 5931b15c
duplicated = { $fate }，重复
# en: eb0571ad
cleaned = { $why ->
    [replaced] 被新记录取代
   *[other] 被压实移除
}
