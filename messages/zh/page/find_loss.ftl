# en: e989fe91
introduction = Highwater 在模拟集群上尝试各种故障，并播放能丢失已确认记录的最少故障。
# en: 1ac9680f
replicationFactor = 副本因子
# en: 19f68b9e
uncleanElection = Unclean 选举
# en: b9a87264
remove = 移除
# en: 239c320d
paste = 粘贴配置
# en: e72b8ac8
pasteLabel = Broker、主题和生产者的配置，或 Kafka 工具的输出。文本只留在这个浏览器中。
# en: 7c258d53
checkText = 检查这段文本
# en: ef7e89a3
openFile = 打开文件
# en: ddec2733
useStage = 使用舞台上的集群
# en: 75bafe7a
more = 客户端、版本和故障
# en: bd09e768
producerClient = 生产者的客户端
# en: 037471db
kafkaVersion = Kafka 版本
# en: 342055fa
allowedFaults = 故障种类
# en: c5ca8cfc
kinds =
    .isolate = 网络中断
    .crash = 崩溃
    .power-loss = 断电
    .lose-disk = 磁盘丢失
# en: 96c2f2e2
kindHints =
    .isolate = 只有客户端还能连上该 Broker。
    .crash = 进程结束，数据保留。
    .power-loss = 未刷盘的数据丢失。
    .lose-disk = 该 Broker 的数据全部丢失。
# en: 0840ace6
maxFaults = 故障数上限
# en: dba60d77
badParameter = 地址中有 { $given }；有效的值是 { AND($valid) }。

# en: 2ffdcef8
searching = 正在搜索……
# en: 43bcd736
progress = { $faults ->
    [0] 正在尝试没有故障的运行。
   *[other] 正在尝试 { $faults } 个故障。
}
# en: 3004e512
lookingForFix = 记录可能丢失。正在寻找能避免它的最小改动。
# en: d9565186
noAnswer = 没有答案。
# en: b46a03a6
failed = 搜索无法加载或已失败：{ $detail }
# en: a268e9c7
counted =
    .isolate = { $count } 次网络中断
    .crash = { $count } 次崩溃
    .power-loss = { $count } 次断电
    .lose-disk = { $count } 次磁盘丢失
# en: 7d998337
lost = 会丢失记录。只需 { $failures }。
# en: 96bc3f3c
recommended = 这些就是推荐的设置。
# en: 64807b0b
recommendedAsAssumed = 如果假设的值成立，这些就是推荐的设置。
# en: 5a67c4ed
stillLost = 它们仍可能丢失记录。
# en: 7a12bcea
itTakes = 需要 { $failures }。
# en: 0af2ed71
onlyKinds = 只尝试了这些故障种类：{ AND($kinds) }。
# en: b352eaf7
causes =
    .never-appended = 使用 acks=0 时，即使没有 Leader 追加这条记录，生产者也报告成功。
    .not-copied = 继任者还没复制这条记录，Leader 就被替换了。
    .deposed-leader = Leader 在得知自己已被替换之前接受了这条记录。
    .unclean-election = Unclean 选举选出了一个不同步的副本。
    .last-known-leader = 没有已知完整的副本，所以最后已知的 Leader 当选。
    .unflushed = 一个 Broker 断电，丢失了尚未刷盘的记录。
    .disk-lost = 一个 Broker 的磁盘连同这条记录一起丢失。
# en: c2a3ac37
leadsWithout = 随后 Broker { $broker } 成为 Leader，但它没有这条记录。
# en: 7186f74d
fewest = { $count ->
    [1] 不需要第二个故障。
   *[other] 搜索没有找到少于 { $count } 个故障的办法。
}
# en: d1637166
mayBeFewer = 有些行没能读懂，所以更少的故障也可能足够。
# en: 78b2d0ad
notFound = 在最多 { $most } 个故障下没有发现丢失。
# en: 903e86be
asAssumed = 这取决于下面假设的值。
# en: 853d033b
noProof = 这不是证明。
# en: 473364d9
someRefuse = 这些设置也可能拒绝写入，见下文。
# en: 6cecfdb0
inconclusive = 未知。没有发现丢失，但下面这些行可能改变结果。
# en: 0fef234e
acceptsNothing = 这些设置不接受写入，所以无可丢失。

# en: fa65ae29
sources =
    .paste = 来自你的文本。
    .stage = 来自舞台上的集群。
# en: aa1ec119
searchedSettings = { $topic }: { $copies } 个副本, { $settings }
# en: 7b5c0bf9
weakestCombination = 这是 { $count } 种设置组合中最弱的一种。其他组合可能也需要改动。
# en: d7031b45
linkHolds = 链接只包含表单中的设置，即 { $topic } 的设置。

# en: 13c9c3ed
play = 播放攻击
# en: f76c8134
steps = 攻击的步骤
# en: fa336986
acts =
    .send = 发送一条记录
    .isolate = Broker { $broker } 被切断
    .crash = Broker { $broker } 崩溃
    .power-loss = Broker { $broker } 断电
    .lose-disk = Broker { $broker } 丢失磁盘
    .start = Broker { $broker } 重启
    .reconnect = Broker { $broker } 恢复连接
    .wait = 控制器作出反应
    .await-election = 选举定时器触发
# en: b7061f12
asGiven = 使用这些设置
# en: ee22f511
withChange = 使用 { AND($changes) }
# en: 264362de
endsLost = 最终丢失
# en: da5dfbe8
endsKept = 最终保住
# en: 8a1f3770
record =
    .unsent = 记录还没有发送。
    .unacknowledged = 尚未确认。
    .acknowledged = 已报告写入。
    .lost = 已报告写入，但已丢失。
# en: d984fcb4
holders = { $count ->
    [0] 没有 Broker 持有它。
    [1] 只有 Broker { $brokers } 持有它。
   *[other] Broker { AND($brokers) } 持有它。
}
# en: 27c3a1c5
open = 打开这次运行
# en: 1a3728cf
doomed = 仍持有它的副本会把它截断。
# en: 6ac2f00a
storyTitle = 一条丢失的记录
# en: 42510c50
keptTitle = 同样的攻击，不同的设置

# en: b6a086a0
smallestChange = 能挡住它的最小改动
# en: a583385a
beyondRecommended = 如果连这种情况也要扛住
# en: 2362149d
noFix = 尝试过的改动都挡不住这次攻击：acks、最小 ISR、Unclean 选举、多一个副本，以及每条记录都刷盘。
# en: 0cf1f1f2
copy = 复制
# en: 5038accc
copied = 已复制
# en: 32850611
selected = 已选中
# en: 5ae52959
places =
    .acks = 写在每个向该主题写入的生产者的配置中。
    .unclean = 写在主题配置中，它会覆盖集群的默认值。
    .replicas = 用于 kafka-topics --create。已有的主题需要重分配（kafka-reassign-partitions）。
    .minimum = 写在主题配置中。请先确认每个分区都有 { $value } 个同步副本，否则它的写入会立即停止。
    .flush = 写在主题配置中。
# en: 23f7db03
price = 代价
# en: 2f741f64
writesStop = { $down ->
    [1] 只要一个 Broker 宕机，写入就会停止。
   *[other] { $copies } 个 Broker 中有 { $down } 个宕机时，写入停止。
}
# en: 121eb13c
before = 之前需要 { $down } 个。
# en: ceba8a7a
asBefore = 这一点没有变。
# en: fb519057
costs =
    .acks = 每次写入都要等待所有同步副本。
    .replicas = 每条记录存放在 { $value } 个 Broker 上。
    .flush = 每次写入都要等待磁盘。Kafka 的文档建议改用复制。
# en: 171c44de
retriesUntil = 在这里，生产者要到第 { $step } 步才得到确认。
# en: dbbad206
leaderlessUntil = 分区到第 { $step } 步才有 Leader。
# en: 777dcb10
remainingRisk = 仍可能发生什么
# en: 3544b66d
remaining = { $count } 个故障仍可能丢失记录：{ $failures }。
# en: d7adfcf4
applyChange = 检查改动后的设置

# en: 63e83044
tried = 尝试了什么
# en: e012ae37
neverAcknowledged = 没有哪次运行的记录得到确认，所以无可丢失。
# en: 332276cb
refusesWrites = 一个 Broker 宕机时，写入会被拒绝。
# en: 5f5f1078
searchSummary = { $runs } 次运行，每次最多 { $most } 个故障（{ AND($kinds) }），到达了 { $states } 种不同的状态。
# en: 90cff838
method = 每次运行发送一条记录。持有副本的 Broker 以任意顺序发生故障，时间在发送之前或确认之后。集群对每个故障作出反应，Broker 以任意顺序恢复。
# en: 77f76021
notTried = 未尝试：其他时刻的故障、单条连接中断、客户端或独立控制器的故障、运维人员的命令，以及其他延迟。
# en: ab7431c4
software = 集群以 KRaft 模式运行 Kafka { $kafka }，开始时所有副本都是同步的。生产者的客户端是 { $client }。
# en: a01b3269
tryMore = 尝试最多 { $most } 个故障

# en: 78689921
levelTitle = 经得住考验的设置
# en: 4f1f57eb
task = 选择设置，使最多三个故障也不会丢失已确认的记录：任意的网络中断，加上一次磁盘丢失。任一 Broker 宕机时，写入还必须能继续。
# en: 0a00ca97
levelLost = 还不行。{ $failures }就会丢失一条记录。
# en: 4979ed0a
levelRejectsWrites = 还不行。没有丢失任何记录，但一个 Broker 宕机时这些设置会拒绝写入。
# en: d6464979
solved = 完成。搜索没有发现丢失，而且一个 Broker 宕机时写入仍能继续。
# en: 49b75c78
closingRemark = 每次确认时都有两个同步副本，丢一块磁盘后仍剩一个可以当 Leader。如果再加上崩溃，三个故障也能攻破这些设置。
# en: 0ab8fec4
tryAllFailures = 看看那次攻击
# en: 9b0082c5
finish = 完成课程
