# en: 3e7a0ff7
tool = 工具
# en: a8ddbb4d
otherTool = 其他工具
# en: 581d1f89
moreTools = 更多…
# en: 20104213
topic = 主题
# en: 0ee92641
everyTopic = 所有主题
# en: 2a20045d
client = 客户端
# en: 9dd14c41
option = 选项
# en: 0cf1f1f2
copy = 复制
# en: b1f54f3d
copied = 已复制。
# en: beb54e0f
notCopied = 浏览器不允许本页复制。文本已选中，请用键盘复制。
# en: 9eaa85f2
hint = 此输出实时更新。选择一个字段可查看其含义。
# en: 9254a9f2
hintByTool =
    .producer = kafka-console-producer 会为这个生产者打印的内容：只有重试和失败。
    .consumer = kafka-console-consumer 会为这个消费者打印的内容。
    .ran = 本次运行的所有管理命令及其输出。
# en: f837ab8d
noOutputByTool =
    .describe = 没有输出：没有匹配的分区或主题。
    .get-offsets = 没有输出：没有分区有这样的偏移量。
    .producer = 没有输出：没有记录失败或重试过。
    .consumer = 没有输出：还没有读到记录。
    .ran = 还没有执行过命令。可在下方输入，或使用菜单：选举 Leader、迁移分区、创建主题。
# en: f73b8259
noOutput = 没有输出。
# en: 7699199a
waiting = 等待响应…
# en: e65c02a4
omittedLines = { $lines ->
    [1] 已省略前面 1 行。
   *[other] 已省略前面 { $lines } 行。
}
# en: 217202c7
output = 输出
# en: 47eb73a9
tools =
    .describe = 主题
    .get-offsets = 偏移量
    .groups-describe = 消费组
    .typed = 终端
    .describe-quorum = 仲裁组
    .kafka-transactions-list = 事务
    .consumer = 控制台消费者
    .producer = 控制台生产者
    .reassign-list = 进行中的重分配
    .reassign-verify = 验证重分配
    .reassign-generate = 生成重分配方案
    .ran = 已执行的管理命令
# en: e0d383f2
topicOptions =
    .all = 所有分区
    .underReplicated = 副本不足
    .unavailable = 无 Leader
    .underMinIsr = 低于最小 ISR
    .atMinIsr = 等于最小 ISR
    .withOverrides = 有自定义配置的主题
    .notInternal = 不含内部主题
# en: c80e23b1
offsetOptions =
    .latest = latest
    .earliest = earliest
    .maxTimestamp = max-timestamp
    .earliestLocal = earliest-local
    .latestTiered = latest-tiered
# en: eedb1b99
groupOptions =
    .offsets = 偏移量
    .members = 成员
    .state = 状态
# en: 09281f13
quorumOptions =
    .status = 状态
    .replication = 复制
# en: 14721f81
consumerOptions =
    .values = 值
    .keys = 键和值
    .offsets = 含偏移量
    .all = 所有字段

# en: 9b154b44
command = Kafka 命令
# en: c9c1ba19
placeholder = 输入或粘贴命令
# en: 188656b5
record = 要发送的记录
# en: 92c89fbb
recordPlaceholder = 每行一条记录
# en: fde4a057
run = 运行
# en: 24699509
send = 发送
# en: f4a1cabd
stop = 停止
# en: 917902c0
suggestions = 建议
# en: ec65cecd
transcript = 命令及其输出
# en: a2402435
runningOutput = { $command } 的输出
# en: bc72c68d
waitingForRecords = 正在等待记录。其间可以继续输入命令。
# en: f8b9ff5b
failed = 失败
# en: 623387d3
notInEffect = 已撤销，或晚于当前时刻
# en: a3582644
save = 保存
# en: 3c541901
saveAndRun = 保存并运行
# en: d12df616
cancel = 取消
# en: e5b4e8d5
earlierLines = 前面 { $count } 行未显示。可用 grep 或 head 缩小输出。
# en: c4d47235
stopped = 已停止。这一行没有改变任何内容，其后各行未运行。
