# en: 467487a1
title = 查看
# en: 8ae94be1
close = 关闭面板
# en: 2e852067
tabs =
    .happened = 事件
    .why = 原因
    .inspector = 所选项
    .internals = 内部细节
    .ledger = 台账
    .metrics = 指标
    .produce = 生产
    .console = 控制台
    .story = 故事文本
    .change = 修改
# en: f190d7d2
layers = 舞台上还显示
# en: 221e49a5
layerNames =
    .internals = 内部细节（离开此标签页后保留）
    .idle-messages = 心跳和空闲拉取
    .disk-layer = 已刷盘的部分
    .overview = 所有分区的概览
# en: 3423dfeb
changeHints =
    .cluster = 添加主题、客户端或控制器，发起选举，分割网络。
    .settings = 配置主题、Broker 和客户端，或关闭一条安全规则。
    .whatIf = 改动一项设置，并排重演本次运行。
    .findLoss = 搜索导致已确认记录丢失的最少故障。
