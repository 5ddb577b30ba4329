# en: db605b50
members = { $count } 个成员
# en: d316be2f
name = 组 { $name }
# en: 22c0f4f2
lag = { $lag ->
    [none] 滞后 未知
   *[other] 滞后 { $lag }
}
# en: 0463e58c
epochLabel = { $protocol ->
    [classic] 代次 { $epoch }
   *[other] 组 epoch { $epoch }
}
# en: 5591074c
whyLag = 为什么？消费组 { $name } 的滞后
# en: 0511c95b
coordinator = { $coordinator ->
    [none] 无协调器
   *[other] { $loading ->
        [true] Broker { $coordinator } 加载中
       *[false] Broker { $coordinator } 负责协调
    }
}
# en: a3380e76
addMember = 添加成员
# en: 430d80eb
saved = { $group } 已存 { $offset }
    .short = 已存 { $offset }
# en: f282b2aa
savedWithLag = { $group } 已存 { $offset }，滞后 { $lag }
    .short = 已存 { $offset }，滞后 { $lag }
    .shorter = 滞后 { $lag }
# en: a74a6a57
coordinatorRole = 协调器
# en: 92639d58
pending = 事务提交后为 { $offset }
    .short = 待定 { $offset }
# en: 82a3b882
nothingSaved = 尚未保存
# en: 4fc364c7
noMembers = 无成员
# en: 803d3a0d
rebalancing = 重平衡中
# en: 519402b2
reads = 读取 { $partitions }
# en: 8cfc4b89
holds = 持有 { $partitions }
# en: 3600cf78
doesNotPoll = 未调用 poll
# en: 140038ed
hasNoPartition = 未分到分区
# en: 7360db80
notAMember = 不是成员
# en: b12004bf
partitionCount = { $count } 个分区
# en: 919b3347
recordKinds =
    .empty = 空
    .open = 进行
    .commit = 提交
    .abort = 中止
    .done = 完成
    .delete = 删除
    .group = 组
# en: c8cc121f
savedAt = 到 { $offset }
