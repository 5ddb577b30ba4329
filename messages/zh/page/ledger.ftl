title = 持久性台账
close = 关闭台账
viewSelector = 显示内容
views =
    .records = 记录
    .costs = 开销
caption = 交给 send() 的每条记录占一行，最新的在前
columns =
    .record = 记录
    .producer = 生产者
    .with = acks
    .place = 分区 @ 偏移量
    .told = 生产者得到的答复
    .copies = 各 Broker 的副本
    .fate = 状态
noneYet = 还没有发送过记录。
historyLabel = { $record } 的去向
inPageCache = 在页缓存中
onDisk = 已刷盘
noCopy = 无副本
processDown = 进程已停止
showFlushed = 在舞台上显示已刷盘的数据
formerPlace = { $partition }，曾在 @ { $offset }
acknowledged = 成功，用时 { DURATION($micros) }
failed = { $error }，用时 { DURATION($micros) }
timedOut = 超时，用时 { DURATION($micros) }
noResult =
    .nothing = 暂无
    .unasked = 无（acks=0）
    .unknown = 无：连接断开
copy = { $process ->
    [down] Broker { $broker }：{ $place }, 进程已停止
    [paused] Broker { $broker }：{ $place }，进程已暂停
   *[other] Broker { $broker }：{ $place }
}
fates =
    .waiting = 传输中
    .uncommitted = 未提交
    .committed = 已提交
    .undecided = 未定
    .not-stored = 未存储
    .lost = 已丢失
aborted = 已存储，已中止
inOpenTransaction = { $fate }，事务未结束
duplicated = { $fate }，重复
