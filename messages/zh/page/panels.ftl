# en: 0cb9aff7
actions = 操作
# en: 4161df93
moreActions = 更多操作
# en: 97ef62c0
doesNotExist = 它在当前时刻不存在。请跳到它存在的时刻。
# en: c79813c7
needsEngine = 引擎加载完成后会显示详情。
# en: 45aac10d
connections = 连接
# en: 232e8e27
connectionWith = 与 { NODE($node) }
# en: 4e2c0301
connection = { NODE($from) } 与 { NODE($to) } 之间
# en: 5134acb8
appliesOnlyTo = 仅 { SUBJECT($nodes) }
# en: 8775eaef
selectMore =
    .label = 同时选择其他项
    .help = 下一个操作将作用于所有选中项。
# en: 64420595
chooseMore = 现在选择其他项。
# en: 011d9f06
actOnAll = 操作所有选中项
# en: 4925f8bf
clearSelection = 清除选择
# en: 9750e396
nothingToDo = 此项没有可用的操作。
# en: 73f26e91
back = 返回
# en: 93c90ab5
storyLine = 故事语句：
# en: 58eee8a5
options = 更多选项
# en: 64ab53d1
optionsOf = “{ $action }”的选项
# en: da0a8ed5
presets = 常用值
# en: 4da7b710
brokers = Broker
# en: 25c04eb4
direction = 方向
# en: 5ad658e4
directions =
    .both = 双向
    .there = { $from } → { $to }
    .back = { $to } → { $from }
# en: b20d8a6d
traffic = 流量
# en: 6862baf9
allTraffic = 所有流量
# en: c5ae289e
addMember =
    .label = 添加消费组成员
    .help = 消费组的成员共同分担分区。
# en: 16d7604c
addTransactionalProducer =
    .label = 添加事务生产者
    .help = 发送记录，然后提交或中止。
# en: eec50b2e
controllersLabel = 控制器（会重新运行故事）
# en: 0621c6c7
quorum = { $combined ->
    [true] { $count } 个，合并部署
   *[false] { $count }
}
# en: d128fe27
electionHelp =
    .preferred = 分配列表中的第一个副本重新成为 Leader。
    .unclean = 没有 Leader 时，任何存活的副本都可以担任。可能丢失记录。
# en: 584871bf
allItsConnections = 它的所有连接
# en: f61faecf
allConnectionsOf = { NODE($node) } 的所有连接
# en: 66c70f5d
fields =
    .by = 额外延迟
    .bandwidth-rate = 每秒字节数
    .bandwidth-only = 仅限制
    .capacity-size = 磁盘容量
    .split-side = 一侧
    .split-other = 另一侧
    .size = 每个值的大小
    .throttle = 限流
    .consume-by = 消费者
    .consume-from = 起始位置
    .create-partitions-count = 新的分区数
    .groups-reset-offsets-of = 主题或分区
    .transaction-copy-of = 消费者
    .transaction-copy-to = 目标主题
    .per-second = 每秒记录数
    .below = 删除此偏移量之前
    .max = 时限
    .wait = 等待
    .to = 新偏移量
    .name = 名称
    .key = 键
    .value = 值
    .count = 数量
    .headers = 消息头
    .partition = 分区
    .partitions = 分区数
    .assignment = 分配列表
    .replicas = 副本
    .replication-factor = 副本因子
    .group = 消费组
    .from = 来自
# en: 4e388d6b
sections =
    .cluster = 集群 { $name }
    .topic = 主题 { $name }
    .partition = 分区 { $name }
    .producer = 生产者 { $name }
    .consumer = 消费者 { $name }
    .group = 消费组 { $name }
    .rack = 机架 { $name }
# en: f2991645
quorumSection = 仲裁组

# en: 92a0d506
title = 帮助
# en: 2c967d3e
description = 一个模拟的 Apache Kafka 集群：播放、回退、生产自己的记录、追问原因。
# en: 544cb0ff
howToRead = 舞台上每一行是一个 Broker 和它的日志副本，每个方框或标记是一条记录。蓝色的记录已提交，空心的仍在等待。琥珀色的记录有风险：已被确认，但尚未提交，或只在一个 Broker 上。红色的记录已丢失。圆环或标注指出标题所讲的对象。水覆盖已提交的记录，那条线是高水位。虚线轮廓、虚线箭头和深琥珀色的文字表示故障。两个日志之间的灰色箭头表示 Follower 正在向 Leader 拉取。“内部细节”会加上每个副本的偏移量和 epoch，以及 Leader 所知的该副本的进度。
# en: 173406c8
conformance = 模型与真实 Kafka 集群的对比
# en: ccfd95b6
gallery = 所有故事及其嵌入代码
# en: 4c5efadc
globalKeys = 全局快捷键
# en: 190d001d
stageKeys = 舞台和总览中的快捷键
# en: cf81856f
timeBarKeys = 时间栏中的快捷键
# en: 307dc836
glossary = 术语表
# en: b4221aa4
tour = 在自由探索中，连续按“试试”即可跟随导览：先是单条记录，然后是流量，最后是分区。你随时可以做别的事，也可以点按这一课的名称，跳到另一课或某个故事。
# en: dc1fb3ed
leftOutTitle = 本模型省略了什么
# en: 68e8bee6
leftOutIntroduction = 除下列各点外，这里的一切都与 Kafka 4.3 一致。每一点都说明了你因此看不到什么。
# en: 5fcc9d0e
showLeftOut = 显示全部 { $points } 点
# en: 1ea902e3
globalEffects =
    .nextStep = 故事的下一步（完整页面）
    .previousStep = 故事的上一步（完整页面）
    .back = 后退一步
    .forward = 前进一步
    .undo = 撤销上一个操作；那次运行保留为分支
    .redo = 重做
    .help = 本帮助
    .escape = 关闭已打开的内容，清除选择
# en: 5e62cf4d
stageEffects =
    .move = 移到下一项
    .ends = 移到第一个 Broker 或最后一个副本
    .open = 打开 Broker、分区或客户端的菜单；在副本上则查看它，然后可在其记录间移动
    .select = 把 Broker 加入选择，相当于按住 Shift 点击
    .drag = 把连接拖向一旁以增加延迟：拖得越远，延迟越大
    .menu = 打开任意项的菜单，相当于右键或长按
# en: 7bc34f7a
timeBarEffects =
    .play = 播放、暂停
    .step = 后退或前进一步
    .event = 上一个或下一个事件
    .pace = 减速、加速
    .switch = 在本次运行和上次显示的运行之间切换
    .marks = 在轨道上：在标记间移动，并跳到某个标记
    .ends = 跳到开头或结尾

# en: a7d5872e
ruleTitle = 规则
# en: d60e8572
source = 在 Kafka 源码中：
# en: 2ac0caee
switchesHeading = 可在“设置”中关闭的部分：
# en: 67dbe19d
since = 始于 { $version }
# en: 595a28ba
isOff = 它在这里已关闭。

# en: a7c8fe41
modelMade = 译文由模型生成。如需纠正或添加译文，请参阅源码中的 docs/translations.md。

# en: 68e00fb0
damaged =
    .title = 此链接已损坏。
    .text = 它被截断或改动过，无法读取。请复制完整地址，从 #v1. 直到最后一个字符。
# en: 2b7da6de
tooLong =
    .title = 此链接太长。
    .text = 它超过了故事的大小上限，未被读取。
# en: b3b8493a
newerFormat =
    .title = 此链接比本页面新。
    .text = 它的格式是 { $version }，本页面读取格式 1。请刷新以获取最新页面。
# en: 5de49e2e
invalidField =
    .title = 无法读取此链接。
    .text = 它的字段 { $field } 无效。链接被改动过，或不是 Highwater 生成的。
# en: 61b9bbd9
cannotDecompress =
    .title = 此浏览器无法解压链接。
    .text = 链接经过压缩，而此浏览器不支持 DecompressionStream。请使用较新的浏览器。
# en: 33d24638
storyUnknown =
    .title = 这里没有名为 { $name } 的故事。
    .text = 生成此链接的版本中有这个故事。
# en: 126faf48
storyBroken = 无法播放此链接的故事。
# en: 325c1608
otherResult = { $isSameVersion ->
    [true] 此链接的结果与生成时不同。
   *[false] 此链接来自另一个版本，结果不同。
}
# en: b0fcea02
otherVersion = 它由引擎 { $made } 生成，当前引擎是 { $here }。
# en: bdcd684e
storyChanged = 故事此后有过修改，现按当前版本播放。
# en: 211717ed
otherOutcome = 这一时刻的结果与链接中保存的不同，所以它的作者看到的是另一种结果。
# en: 00b52bca
slowToPlay =
    .title = 播放这个链接需要很长时间。
    .text = 它的运行规模大或时间长，可能需要计算几分钟。你可以随时停止。
