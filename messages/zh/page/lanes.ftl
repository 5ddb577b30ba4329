# en: 6b9268f5
isr = ISR
# en: 33eff620
offsets = HW / LEO
# en: 55bbc417
clients = 客户端
# en: 1b723ec0
actions = 操作
# en: 9bb23156
actsAndViolations = 操作、告警
# en: ce19b527
legend = 轨道图例
# en: 82323bf3
legendTitle = 各轨道显示的内容
# en: 8a486373
bandLane =
    .leader = 谁是 { $partition } 的 Leader
    .isr = 谁在 { $partition } 的 ISR 中
# en: 445c3d1a
clientLane = 客户端在 { $partition } 上的操作和得到的答复
# en: c182653a
actLane = 操作、分支和被违反的不变式
# en: d5890ee3
otherPartitions = 其他分区
# en: ec413355
showInFull = 完整显示 { $partition }
# en: 51fc0367
interval = { $to ->
    [none] 从 { CLOCK($from) } s 起
   *[other] 从 { CLOCK($from) } s 到 { CLOCK($to) } s
}
# en: 51002e9c
leaderDescription = { $hasLeader ->
    [true] { $band }，担任 Leader { $interval }.
   *[false] { $band } { $interval }.
}
# en: d98b0e4a
isrDescription = ISR { $isr }, { $interval }.
# en: 23ba19bf
clientEvents =
    .sent = { $records ->
        [0] 生产者发送了 记录
       *[other] 生产者发送了 { $records } 条记录
    }
    .acknowledged = { $records ->
        [1] 生产者得知 1 条记录已存储
        [0] 生产者得知 记录已存储
       *[other] 生产者得知 { $records } 条记录已存储
    }
    .refused = Broker 拒绝了记录；生产者可以重试
    .failed = { $records ->
        [0] 一次调用彻底失败, 记录
       *[other] 一次调用彻底失败, { $records } 条记录
    }
    .read = { $records ->
        [0] 消费者读取了 记录
       *[other] 消费者读取了 { $records } 条记录
    }
# en: 23b283f5
clientMark = { $count ->
    [1] { $event }, { CLOCK($time) } s.
   *[other] { $event }，从这里起共 { $count } 次, { CLOCK($time) } s.
}
# en: 7b310cf3
act = { $isUserAction ->
    [true] { CLOCK($time) } s 时你的命令：{ $line }
   *[false] { CLOCK($time) } s 时故事的命令：{ $line }
}
# en: 47ea9930
violation = { $invariant } 在 { $partition } 中不成立：{ $statement }，{ CLOCK($time) } s。
# en: 06b3b9f6
fork = 运行“{ $name }”在 { CLOCK($time) } s 分出。
# en: 2020855d
ledBy = { $leader ->
    [none] { $partition }，Leader：无
   *[other] { $partition }，Leader：Broker { $leader }
}
# en: ec30016e
thenLedBy = { $leader ->
    [none] { $earlier }，{ CLOCK($time) } s 起：无
   *[other] { $earlier }，{ CLOCK($time) } s 起：Broker { $leader }
}
# en: 48967a93
moreChanges = { $earlier }，另有 { $count } 次变更
# en: 88328ed7
noOffsets = 没有偏移量。
# en: a2550d56
offsetsDescription = 高水位从 { $firstHw } 到 { $lastHw }，日志末端偏移量从 { $firstEnd } 到 { $lastEnd }。
# en: 5dfe1ef8
symbols =
    .leader = 谁是 Leader，颜色表示其 Leader epoch
    .nobody = 无 Leader
    .isr = 同步副本
    .offsets = 高水位，以及领先于它时的日志末端偏移量（点线）
    .sent = 已发送的记录
    .acknowledged = 已向生产者确认
    .read = 消费者读取的记录
    .refused = 被 Broker 拒绝
    .failed = 彻底失败
    .by-hand = 你的操作
    .told = 故事的操作
    .fork = 另一次运行由此分出
    .finding = 不变式被违反
    .shrunk = 另一个分区，其 ISR 已收缩
    .wait = 较长的等待，播放时会缩短
