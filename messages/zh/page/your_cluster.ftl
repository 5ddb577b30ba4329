# en: 2ed33d1d
name = 你的集群
# en: 146b4082
headline = 带上你的集群，问问会发生什么。
# en: e8d83393
subtitle = 现在能重启这个 Broker 吗？一个机架故障会怎样？这次重分配能完成吗？滞后为什么降不下来？
# en: 216f7362
scriptIntroduction = 这个脚本收集回答所需的信息，不会改动你的集群。
# en: fcd00c50
pasteLabel = 粘贴或拖入 kafka-topics --describe 的输出、配置或日志
# en: 4f68728e
addLabel = 粘贴的内容太长，无法在此编辑。在此输入的内容会追加到它后面。
# en: 307641b7
placeholder = Topic: orders   Partition: 0   Leader: 1   Replicas: 1,2,3   Isr: 1,2
# en: d3da232f
otherFormats = 还可以读取以下内容，单独或混合均可：server.properties、Strimzi 资源、Compose 文件、Helm values、生产者的配置或代码、日志、kcat -L、消费者组、仲裁状态和重分配 JSON。
# en: f1ff3449
sample = 示例：kafka-topics --describe 的两行输出，以及 Highwater 的回答
# en: 4e67f7eb
privacyNote = 粘贴的内容只留在这个浏览器里。
# en: baad8b9c
sharedWithoutQuestion = 这里只分享集群本身，不包含你的问题和答案。
# en: 561f449c
readPaste = 读取
# en: 6eb76eb3
openFile = 打开文件
# en: 991562d0
tryExample = 试试示例
# en: 3071964a
buildByClicking = 点选搭建
# en: c6e5878c
fromStage = 使用舞台上的集群
# en: 84b1295d
back = 返回解答
# en: c2eb8c35
busy = 正在集群的模拟副本上试验…
# en: 69fba8d3
tooLarge = 内容超过 { $mebibytes } MiB。Highwater 最多读取 64 MiB 文本。
# en: 667c31a2
failed = 没有成功（{ $detail }）。你的文本还在，请重试。
# en: 5384fe8d
clusterReplaced = 已替换你之前的集群。
# en: a3f7fb36
addInstead = 改为并入之前的集群
# en: 2dda8c39
addedPaste = 新增的文本
# en: 321a9aa2
changePaste = 修改粘贴内容
# en: dc9e0789
editCluster = 编辑集群
# en: d15e8f13
undo = 撤销
# en: 3ac8c9c6
share = 分享
# en: 65c518f7
play = 播放这个答案
# en: 8406c255
openOnStage = 用这个集群做实验
# en: 78b8b9d1
questions = 问题
# en: ba320188
health = 健康
# en: 9cfb217a
weakSpots = 薄弱点
# en: 77688312
rollingRestart = 规划全部重启
# en: d6a84693
reassignment = 重分配
# en: 716e260b
controllers = 控制器
# en: 6c150c18
controllerStates =
    .active = ★ 活跃
    .standby = 备用
    .behind = 严重落后
    .down = 宕机
    .unknown = 可能宕机
# en: 8ab5da5e
rackFails = 机架 { $rack } 故障
# en: f6ed5a3d
faults =
    .stop = 重启
    .crash = 崩溃
    .gone = 永久下线
# en: 3f8c8be3
start = 启动
# en: 496676cf
whatIf = 会怎样？
# en: 3dce5203
broker = Broker { $id }
# en: e4029160
rack = 机架 { $name }
# en: b7bd9ab8
brokerButtonLabel = { $action }（Broker { $id }）
# en: 31046da7
markLate = 标为落后
# en: 9a1b91b0
markDown = 标为宕机
# en: 0612af36
markCaughtUp = 标为已追上
# en: c7ce8bef
replicaCaughtUp = { $role }：Broker { $id } 上的 { $partition }。追上后请按此处。
# en: db26bf15
gridLabel = 按 Broker 和分区列出的副本现状
# en: 0d4b1f02
ifRestarted = 若现在重启
# en: d059dfb4
filter = 查找主题
# en: 4160aba7
partitionsShown = 共 { $all } 个分区，显示 { $shown } 个，受影响的在前
# en: b4f5c4dc
showMore = 显示更多
# en: 3bf68999
lateHint = 落后的副本会一直落后，直到你按下它，表示它已追上。
# en: 12c036cf
minIsrMissing = 文本中没有 min.insync.replicas。你的设置是
# en: 8595832d
whatWasRead = 读到的内容
# en: 2291e0f8
noteWarnings =
    .Guessed = 推测
    .Missing = 缺失
    .Conflict = 冲突
    .No-effect = 不起作用
    .Not-understood = 无法识别
    .Error-in-the-text = 条报告错误
# en: fc08a12e
whatToDo = 该怎么做
# en: 831bf538
nothingToDo = 无需操作
# en: 6b9e063e
noSteps = 没有可建议的步骤
# en: c5cd976d
restInSavedText = … 保存的文本中有完整列表。
# en: 57bed72d
morePartitions = 另有 { $count } 个
# en: 0cf1f1f2
copy = 复制
# en: 5038accc
copied = 已复制
# en: 32850611
selected = 已选中
# en: c25419fc
saveAsText = 存为文本
# en: 1148ce18
lagName = 滞后
# en: 05bb10c8
lagGroup = 消费组
# en: 8d6d63da
lagTable = 消费组 { $group } 的偏移量
# en: 02afda18
lagColumns =
    .partition = 分区
    .saved = 已存偏移量
    .end = 日志末端
    .lag = 滞后
    .member = 成员
# en: d1847d29
rateLabels =
    .bandwidth = 单个 Broker 的带宽
    .writeRate = 所有主题的写入量
    .throttle = 限流
# en: 0b95be8b
rateExamples =
    .bandwidth = 例如 1 Gbit/s
    .writeRate = 例如 20 MB/s
    .throttle = 例如 50 MB/s
# en: 7218baa0
securedCluster = 在第一行填入你的地址。如果使用 TLS 或 SASL，在第二行填入 --command-config 所用的文件。
# en: 415ef303
warnings = 粘贴内容中的问题
# en: 72f182e8
togetherWith = 同时加上…
# en: ff6b65e2
controller = 控制器 { $id }
# en: d5e43bbf
controllerButtonLabel = { $action }（控制器 { $id }）
# en: 037471db
kafkaVersion = Kafka 版本
# en: d4cb809b
notSaved = 此浏览器无法保存你的集群，刷新或离开本页后它就会丢失。
# en: 4f2e5dc2
notKept = 标签页只保存 Highwater 能识别的内容。以下各行中的 ••• 代表未保存的文本：{ AND($lines) }。答案不受影响。
# en: 72f46bcb
moreLines = 另外 { $count } 行

# en: 4da7b710
brokers = Broker
# en: 9111ab2a
topics = 主题
# en: 17435ddf
id = Id
# en: ac85fc53
rackField = 机架
# en: 17a7a7d4
nameField = 名称
# en: 0413b6c3
partitions = 分区数
# en: 3552c6dd
copies = 副本数
# en: 2343a1ec
minIsr = 最小 ISR
# en: 5fd948ce
moreTopics = 另有 { $count } 个主题未列出。
# en: 8efe2247
addBroker = 添加 Broker
# en: 93ed2284
addTopic = 添加主题
# en: da8c22fb
remove = 移除 { $what }
# en: b789aeb8
fieldLabel = { $what } 的{ $field }
# en: 33a905a7
idTaken = 另一个 Broker 已使用此 ID。
# en: ec1a57fc
quorumSize = { $combined ->
    [true] { $count } 个控制器，与 Broker 合并部署
   *[false] { $count } 个控制器
}
# en: f163b206
asPasted = 按粘贴内容，或一个永不故障的控制器
# en: 40bdbe75
done = 完成

# en: 6400ae08
title = 决定这个回答的事实
# en: 4b36c006
names =
    .copies = 副本数
    .min-isr = min.insync.replicas
    .in-sync = 同步的副本
    .unclean-election = Unclean 选举
    .offsets-copies = __consumer_offsets 的副本数
    .transaction-log = 事务日志（副本数/最小值）
    .controllers = 控制器
    .storage = 存储
    .client = 生产者的客户端
    .acks = acks
    .idempotence = 幂等性
    .unread-lines = 未能理解的行
# en: b2b6a42b
origins =
    .read = 行号 { $line }
    .chosen = 你的选择
    .tried = 每个值都已尝试
    .assumed = 假设
    .unknown = 没有给出，行号 { $line }
# en: 3894398e
lineOfFile = { $line }（{ $file }）
# en: da4232ca
asInThePaste = 以粘贴的内容为准
# en: d829164c
hint = 假设；只有线索，行号 { $line }
# en: dc9fcbcf
written = 写在第 { $line } 行
# en: 504772a0
reading = 正在读取你的集群…
# en: f4a1cabd
stop = 停止
# en: ed3e82b1
stopped = 已停止。
# en: a70f5d95
tryAgain = 重试
# en: 2bfc8aca
dismiss = 关闭
# en: e39898a3
whatToCheck = 检查什么
# en: aa3a19de
secondOpinion = 这是 Kafka 模型给出的参考意见，不是对你的集群的测试。
# en: f4e41cc3
testedOnKafka = 哪些已在真实集群上测试过
