documentTitle = Highwater：Apache Kafka 如何维护分区的副本
name = Highwater
playgroundLabel = Highwater：{ $story }
close = 关闭
navigation = 主导航
freePlay = 自由探索
learn = 学习
stories = 故事
yourCluster = 你的集群
share = 分享
tools = 工具
produce = 生产
cluster = 集群
clusterActions = 对集群的操作
settings = 设置
console = 控制台
ledger = 台账
whatIf = 如果……？
metrics = 指标
findLoss = 我的设置会丢记录吗？
storyText = 故事文本
help = 帮助
layers = 舞台上还显示
idleMessages = 心跳和空闲拉取
diskLayer = 已刷盘的部分
loadingEngine = { $acts ->
    [0] 正在加载引擎…
    [1] 正在加载引擎… 你的操作正在等待。
   *[other] 正在加载引擎… { $acts } 个操作正在等待。
}
computingRun = 正在计算运行…
stopComputing = 停止
cannotPlayEmbed = 无法播放此示例
notKafka = 这已经不是 Kafka 了。
rulesOff = { COUNT($names) ->
    [1] 规则 { $names } 已关闭。
   *[other] 已关闭的规则：{ $names }。
}
openRules = 规则
changedStoryTitle = { $title }（已修改）
untitled = 一个模拟的 Kafka 集群。
nextStep = 下一步
next = 下一步：{ $what }
skipTo = 跳到：{ $what }
tryThis = 试试：{ $what }
nextStory = 下个故事
nextLevel = 下一关
playOn = 继续
letItCopy = 让它复制
changesButton = 变化（{ $count }）
changesTitle = 你操作之后的变化，最重要的在前
showAllBrokers = 已省略没有副本的 Broker。显示全部 { $count } 个
viewSwitches =
    .overview = 所有分区
    .internals = 内部细节
viewSwitchHints =
    .overview = 每个 Broker 上的每个副本，从中选择舞台显示的内容
    .internals = Leader 所知的各 Follower 进度、元数据滞后，以及每条消息
startOver = 重新开始
undo = 撤销
details = 详情
closeDetails = 关闭详情
openInFull = 完整打开
sidePanel = 说明和操作
tabs =
    .happened = 事件
    .why = 原因
    .inspector = 检查器
    .produce = 生产
changedUntitledStory = 一个故事（已修改）
