# en: 2db8166c
title = 我的设置会丢记录吗？
# en: 0e8b30c4
tabs =
    .stage = 舞台上的集群
    .paste = 我自己的设置
# en: 11f610ba
introduction = Highwater 在集群的拷贝上尝试各种故障，寻找能丢失已确认记录的最少故障。
# en: 7460a09b
pasteLabel = Broker、主题和生产者的配置，或 Kafka 工具的输出。文本只留在这个浏览器中。
# en: ef7e89a3
openFile = 打开文件
# en: a50741f5
acks = 生产者的 acks
# en: 7d761d7d
asConfigured = 按配置
# en: de06a55d
allowedFaults = 可能发生的故障
# en: c5ca8cfc
kinds =
    .isolate = 网络中断
    .crash = 崩溃
    .power-loss = 断电
    .lose-disk = 磁盘丢失
# en: b752c1af
maxFaults = 故障数上限
# en: 2d003201
search = 搜索
# en: f4a1cabd
stop = 停止
# en: 3154305e
progress = 正在尝试 { $faults } 个故障。已运行 { $runs } 次。
# en: 52852f9d
stopped = 在 { $runs } 次运行后停止。搜索不完整，所以没有答案。
# en: eda76d0d
failed = 搜索无法加载或已失败：{ $detail }
# en: c66d678a
lossFound = { $count } 个故障就会丢失一条已确认的记录。
# en: 7bde8185
weakestCombination = 在 { $count } 种设置组合中，没有哪种会因更少的故障丢失记录。
# en: 82bad72e
play = 播放
# en: 6ac2f00a
storyTitle = 一条丢失的记录
# en: 874adbd9
notFound = 没有发现丢失。这不是证明。
# en: 8df8c90d
notFoundAsAssumed = 如果下面假设的值成立，则没有发现丢失。这不是证明。
# en: 0afaf598
searchedSettings = { $topic }: { $copies } 个副本, { $settings }
# en: 85e4ae4a
neverAcknowledged = 没有哪次运行的记录得到确认，所以无可丢失。
# en: df0af780
refusesWrites = 一个 Broker 宕机时，写入会被拒绝。
# en: ab40e302
searchSummary = 已尝试：{ $runs } 次运行，每次最多 { $most } 个故障（{ AND($kinds) }），到达了 { $states } 种不同的状态。
# en: a8a5765b
method = 每次运行发送一条记录。故障以任意顺序落在持有副本的 Broker 上，发生在发送之前或确认之后。集群对每个故障作出反应，Broker 以任意顺序恢复。
# en: 2b990f79
notTried = 未尝试：其他时刻的故障、单条连接中断、客户端或独立控制器的故障，以及其他延迟。
# en: 08dc823c
assumptions = 所作的假设
# en: 089607cb
faults =
    .isolate = Broker { $broker } 被切断
    .crash = Broker { $broker } 崩溃
    .power-loss = Broker { $broker } 断电
    .lose-disk = Broker { $broker } 丢失磁盘
# en: c3ebc242
inconclusive = 未知：没有找到丢失，但上面这些行可能改变结果。
# en: 8326938f
kafkaVersion = Kafka 版本
# en: 0287bd15
producerClient = 生产者的客户端

# en: 78689921
levelTitle = 经得住考验的设置
# en: 9a4a4da7
levelTabs =
    .level = 你的设置
# en: a4d5b0c2
task = 为三个 Broker 选择设置。然后搜索会尝试用最多三个故障丢失一条已确认的记录：任意的网络中断，加上一次磁盘丢失。任一 Broker 宕机时，写入还必须能继续。
# en: 6486b3fc
copies = 副本数
# en: cc2d8051
startSearch = 试着攻破它们
# en: bf479aec
levelRejectsWrites = 还不行。没有丢失任何记录，但一个 Broker 宕机时这些设置会拒绝写入。
# en: fdf66e3b
solved = 完成。搜索没有发现丢失，而且一个 Broker 宕机时写入仍能继续。
# en: ed16450d
closingRemark = 每次确认时都有两个同步副本，丢一块磁盘后仍剩一个可以当 Leader。如果再加上崩溃，三个故障也能攻破这些设置：请在“查看 › 修改”中的“我的设置会丢记录吗？”里试试。
# en: 9b0082c5
finish = 完成课程
