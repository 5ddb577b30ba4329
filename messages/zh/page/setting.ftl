# en: b2c1e406
search = 搜索设置
# en: 9d5f47ea
noMatch = 没有匹配的设置。
# en: 35722a2d
notModelled = Kafka 还有这些设置，但模型中没有：{ $names }
# en: 6c5e127c
defaultOf = { $name } 是主题设置 { $setting } 在 Broker 上的默认值。
# en: 38a81aeb
scopes =
    .all = 全部
    .topic = 主题
    .broker = Broker
    .controller = 控制器
    .producer = 生产者
    .consumer = 消费者
# en: 52effdda
scopeSelector = 显示哪类设置
# en: 9e9d1089
ownerSelector =
    .topic = 选择：主题
    .broker = 选择：broker
    .controller = 选择：控制器
    .producer = 选择：生产者
    .consumer = 选择：消费者
# en: b6d7e022
noOwner =
    .topic = 没有此类对象：主题。
    .broker = 没有此类对象：broker。
    .controller = 没有此类对象：控制器。
    .producer = 没有此类对象：生产者。
    .consumer = 没有此类对象：消费者。
# en: c5104da1
moreSettings =
    .topic = 另有 { $count } 项设置（主题）
    .broker = 另有 { $count } 项设置（broker）
    .controller = 另有 { $count } 项设置（控制器）
    .producer = 另有 { $count } 项设置（生产者）
    .consumer = 另有 { $count } 项设置（消费者）
# en: 2eb1d685
dynamicNote = 修改会应用到运行中的集群。
# en: 83961ecd
staticNote = 启动时读取，因此修改后会重新运行故事。
# en: d323af69
isSet = 已设
# en: ccc7c7fc
brokersDiffer = 各 Broker 的值不同：{ $values }。
# en: 6f91e943
defaultIs = 默认 { $value }
# en: 9a2e2fbb
apply = 应用
# en: 4cfb9f71
applyAndRerun = 应用并重新运行
# en: 474f2cb3
applyFromHere = 从此刻起应用
# en: d890d59e
applyFromHereHint = 只有模型能这样做。Kafka 需要重启或新建客户端。
# en: 4b1df4e1
resetToDefault = 恢复默认
# en: e6c6e4cb
applied = 已将 { $name } 设为 { $value }。
# en: 09751d93
pending = 修改正在发往控制器，运行继续后生效。
# en: 3f908dbc
wasRerun = { $isChecked ->
    [true] 已用新的 { $name } 重新运行故事。之前的运行保留为分支。
   *[false] 已用新的 { $name } 重新运行故事，并去掉了不再成立的 expect 行。之前的运行保留为分支。
}
# en: b4eebf3a
rerunWithoutActs = 去掉我的操作重新运行
# en: 4ae9077b
openInEditor = 在编辑器中打开
# en: 229da3ea
emptyByDefault = 默认为空
# en: fc580a6a
wasReset = 已将 { $name } 恢复为默认值。
# en: 3b969c04
atLeast = 至少 { $least }
# en: c2b5c9b6
range = { $least } 到 { $most }
# en: e6e066f6
clusterDefault = 集群默认值
# en: 965ed0d4
allBrokers = 所有 Broker
