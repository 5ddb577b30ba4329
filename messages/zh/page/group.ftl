members = { $count } 个成员
name = 组 { $name }
lag = { $lag ->
    [none] 滞后 未知
   *[other] 滞后 { $lag }
}
epochLabel = { $protocol ->
    [classic] 代次 { $epoch }
   *[other] 组 epoch { $epoch }
}
whyLag = 为什么？消费组 { $name } 的滞后
coordinator = { $coordinator ->
    [none] 无协调器
   *[other] { $loading ->
        [true] Broker { $coordinator } 加载中
       *[false] Broker { $coordinator } 负责协调
    }
}
inPartition = { $words }，存于 { $partition }
addMember = 添加成员
moreMembers = 另有 { $count } 个
position = { $node } 接着读 { $offset }
    .short = { $node } 在 { $offset }
saved = { $group } 已存 { $offset }
    .short = 已存 { $offset }
pending = 事务提交后为 { $offset }
    .short = 待定 { $offset }
nothingSaved = 尚未保存
noMembers = 无成员
rebalancing = 重平衡中
reads = 读取 { $partitions }
holds = 持有 { $partitions }
doesNotPoll = 未调用 poll
hasNoPartition = 未分到分区
notAMember = 不是成员
partitionCount = { $count } 个分区
recordKinds =
    .empty = 空
    .open = 进行
    .commit = 提交
    .abort = 中止
    .done = 完成
    .delete = 删除
    .group = 组
savedAt = 到 { $offset }
