# en: c9113c86
controllers = 控制器
# en: dfcd028f
log = 元数据日志
# en: 693fcf1d
state = { $state ->
    [active] 需 { $majority }/{ $voters } 同意
    [electing] 即将选举
   *[no-majority] 无多数派
}
# en: c78e446b
whyState = 为什么？控制器的状态
# en: 2726832e
batchDescription = { $state ->
    [diverges] { OFFSETS($offset, $records) }，epoch { $epoch }：{ $change }；将被截断
    [committed] { OFFSETS($offset, $records) }，epoch { $epoch }：{ $change }；已提交
    [uncommitted] { OFFSETS($offset, $records) }，epoch { $epoch }：{ $change }；不知是否已提交
   *[other] { OFFSETS($offset, $records) }，epoch { $epoch }：{ $change }
}
# en: 941c6059
emptyBatch = 空
# en: c3ca75a8
logEnd = 日志止于 { $offset }
# en: 5ead60e8
uncommitted = { $count } 条记录未提交
# en: b661195e
cutOff = 与 { $names } 断开
# en: 87126acd
isolated = 失联
# en: 7c89550a
firstLine = { $change ->
    [elected] 新
    [voters] 投票者
    [registered] { $subject }
    [unregistered] { $subject }
    [disks] { $subject }
    [fenced] { $subject }
    [unfenced] { $subject }
    [stopping] { $subject }
    [topic] 主题
    [deleted] 删除
    [leader] { $subject }
    [isr] 同步
    [replicas] 分配
    [config] 设置
   *[producer-ids] 生产者
}
# en: 0e2470cd
secondLine = { $change ->
    [elected] Leader
    [voters] { $subject }
    [registered] 启动
    [unregistered] 已移除
    [disks] 磁盘
    [fenced] 失联
    [unfenced] 就绪
    [stopping] 停止
    [topic] { $subject }
    [deleted] { $subject }
    [leader] 当选
    [isr] { $subject }
    [replicas] { $subject }
    [config] 已变更
   *[producer-ids] ID
}
# en: 98601b30
change = { $change ->
    [elected] { $subject } 成为仲裁组的 Leader
    [voters] 投票者为 { $subject }
    [registered] { $subject } 已注册
    [unregistered] { $subject } 已注销
    [disks] { $subject } 的一个日志目录发生故障
    [fenced] { $subject } 被隔离
    [unfenced] { $subject } 解除隔离
    [stopping] { $subject } 正在受控关闭
    [topic] 主题 { $subject } 已创建
    [deleted] 主题 { $subject } 已删除
    [leader] 某分区的 Leader 为 { $subject }
    [isr] 某分区的 ISR 为 { $subject }
    [replicas] { $subject } 的副本已分配
    [config] 一项设置变更
   *[producer-ids] { $subject } 得到一段生产者 ID
}
# en: 1c8ec5c7
role = { $role ->
    [leader] { $isActive ->
        [true] ★ 活跃
       *[false] ☆ 自认为 Leader
    }
    [follower] 跟随
    [observer] 观察者
    [prospective] 拉票中
    [candidate] { $votes }/{ $majority } 票
    [resigned] 已卸任
   *[unattached] { $hasVoted ->
        [true] 已投票
       *[false] 无 Leader
    }
}
# en: e0e619f0
sameNode = 与 { NODE($node) } 同一节点
