# en: f898d03a
title = 修改运行
# en: 212e3983
tabs =
    .settings = 设置
    .rules = Kafka 的规则

# en: b2c1e406
search = 搜索设置
# en: 9663da26
noMatch = 没有匹配的设置。
# en: c6814181
notModelled = Kafka 还有这些设置，但模型中没有：{ $names }
# en: 46a573e6
defaultOf = { $name } 是主题设置 { $setting } 在 Broker 上的默认值。
# en: 38a81aeb
scopes =
    .all = 全部
    .topic = 主题
    .broker = Broker
    .controller = 控制器
    .producer = 生产者
    .consumer = 消费者
# en: 2cd584bc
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
# en: 4479b09a
staticNote = 启动时读取，因此修改后会重新运行故事。
# en: d323af69
isSet = 已设
# en: d8d3fa02
isPending = 待生效
# en: 61cbd84d
isUnapplied = 未应用
# en: de50ceb5
brokersDiffer = 各 Broker 的值不同：{ $values }。
# en: 6f91e943
defaultIs = 默认 { $value }
# en: 9a2e2fbb
apply = 应用
# en: 4cfb9f71
applyAndRerun = 应用并重新运行
# en: 474f2cb3
applyFromHere = 从此刻起应用
# en: 341e9d49
applyFromHereHint = 只有模型能这样做。Kafka 需要重启或新建客户端。
# en: 4b1df4e1
resetToDefault = 恢复默认
# en: e6c6e4cb
applied = 已将 { $name } 设为 { $value }。
# en: 9143319e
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

# en: 8499b9d5
rulesIntroduction = 关闭 Kafka 的一条安全规则，看看它防止了什么。从此刻起对所有进程生效。
# en: b97b268e
searchRules = 搜索规则
# en: 2d11e903
noRuleMatches = 没有匹配的规则。
# en: e6217564
source = 始于 { $since } · { $source }
# en: 414429d0
off = 关
# en: 98166aab
on = 开
# en: 921c14fc
switchLabel = 规则 { $name }

# en: 88654bef
storyIntroduction = 本次运行的文本，包含你的操作。运行修改后的版本时，本次运行会保留为分支。
# en: 86e85d90
text = 故事文本
# en: df6b96f4
run = 运行
# en: 4252a30a
runKeys = Ctrl Enter
# en: b54ef3c1
revert = 放弃修改
# en: 06b2e9f2
openFile = 打开文件…
# en: 8bf4c942
dropHint = 松开即可打开文件。
# en: eba7c0d2
noErrors = 没有语法错误。
# en: 1f41c9d0
errorCount = { $count ->
    [1] 1 个错误
   *[other] { $count } 个错误
}
# en: 55d0bd99
runFailed = 运行失败：
# en: 7a854efb
errorLocation = 第 { $line } 行，第 { $column } 列
# en: b61fb3fe
loadCurrentRun = 载入当前运行
# en: a4ceb60d
restoreDisplaced = 恢复我之前的文本
# en: ea668c2d
tooLarge = { $name } 有 { $bytes } 字节，上限是 { $most }。
# en: c2407c73
unreadable = 无法读取 { $name }。
# en: cf49040e
fileLoaded = { $name } 已载入，尚未运行。
# en: e5450df4
defaultTitle = 你自己的故事
# en: 917902c0
suggestions = 建议
# en: 2114e5db
suggestionsHint = 在文本中按 Ctrl+Space 可跳到这里。
# en: fe0694c9
syntaxHint = 每行一条命令，后接参数和 key=value 选项。
# en: cd40e29a
isOnStage = 这段文本已在舞台上。
