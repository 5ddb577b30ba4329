# en: 7dd2683d
heading = 如果有一处不同，会怎样？
# en: 3db8642d
introduction = 同样的操作在同样的时间重演一遍，与你刚看过的运行并排显示。
# en: 645271a1
currentSetting = 本次运行：{ $setting }
# en: ea7086c1
settings =
    .acks = 生产者等待什么
    .min-insync-replicas = 必须同步的副本数
    .copies = 每个分区的副本数
    .enable-idempotence = 识别重试（幂等性）
    .unclean-leader-election-enable = 不同步的副本也可当 Leader（Unclean 选举）
# en: 7257efb1
switchOffRule = 关闭 Kafka 的一条规则
# en: 451d24c9
switchOn = 开启
# en: 768cb1f3
originalRun = 原本的运行
# en: 4ca76cec
changedRun = 改动一处
# en: 3771c620
chooseOtherChange = { $setting }：选择其他改动
# en: 716ba9d3
outcomePrefix = 最终：
# en: a00e25a2
notesHeading = 在改动后的运行中
# en: a1663261
partitionSelector = 两个舞台显示的分区
# en: 63c2c1c2
timeSlider = 两次运行中的位置
# en: 6348b03b
next = 下一步
# en: 8c569fbe
seconds = { $clock } s
# en: 07ca9d14
firstDifference = 第一处差异
# en: 23a62707
switchOff = 关闭
# en: bc0b710c
figures = 数据
# en: 80c82ea2
ruleLabel = { $state ->
    [on] 有此规则
    [off] 无此规则
   *[both] 部分时间无此规则
}
# en: 2d730af3
theRule = 规则：{ $statement }
