# en: d53fd664
command-add-broker = 启动一个空的 Broker。
# en: 69be62bd
menu-add-broker = 添加 Broker
# en: 8685f49f
argument-add-broker-id = 新 Broker 的 ID，如 b4 或 1004；默认：最大 ID 加一
# en: 440f4ce4
argument-add-broker-rack = Broker 所在的机架

# en: ec6d9cfe
command-topic = 创建主题及其分区和副本。
# en: 5294ba61
menu-topic = 创建主题
# en: 79a2b184
argument-topic-partitions = 分区数；默认：num.partitions
# en: 577b863e
argument-topic-replication-factor = 每个分区的副本数；默认：default.replication.factor
# en: 7b81ba7f
argument-as = 为响应命名，供 `expect` 和 `print` 使用；已命名的请求被拒绝时，故事继续

# en: 45ca1ae4
command-create-partitions = 增加分区数。
# en: 84571523
menu-create-partitions = 增加分区
# en: 2e49b46b
argument-create-partitions-count = 增加后的分区总数
# en: 92a2ae0c
argument-create-partitions-assignment = 仅指新分区的副本；默认：由控制器选择

# en: 2ec4f765
command-delete-topic = 删除主题及其记录和设置。
# en: 8a66e021
menu-delete-topic = 删除主题

# en: 06604c86
command-producer = 启动一个 Java 生产者。
# en: cebec040
menu-producer = 添加生产者

# en: 28f9e683
command-console-producer = 启动 kafka-console-producer。
# en: d4b9852b
menu-console-producer = 添加控制台生产者

# en: 28b1a7b4
command-consumer = 启动一个 Java 消费者。
# en: dc2a3c05
menu-consumer = 添加消费者

# en: f7a8b38b
command-produce = 把记录交给生产者的 send()。
# en: b3347e51
menu-produce = 生产
# en: c6517a99
menu-produce-of-producer = 发送记录
# en: ff456563
argument-produce-key = 记录的键，与 key= 相同
# en: a55790b7
argument-produce-tombstone = true 表示值为 null，在压实的主题中会删除它的键
# en: 0348d430
argument-produce-value = 记录的值；默认：键的文本
# en: 821c0e87
argument-produce-partition = 要写入的分区；默认：由分区器选择
# en: c0ba5f42
argument-producer-copy-of = 与之共用进程和链路故障的生产者
# en: 66ac926b
argument-produce-acks = 若与生产者的设置不同，则由复制出的生产者（名称形如 shop-acks-1）发送记录，两者共用进程和链路故障
# en: 42f801f0
argument-produce-enable-idempotence = 这一行启动的生产者是否幂等
# en: 2304d367
argument-produce-size = 每个值的大小；字节只计数，不存储；默认：其文本的长度
# en: 31fcf216
argument-produce-count = 记录条数；键和值中的 `{"{"}n{"}"}` 是每条记录的编号；默认：1
# en: b4c13637
argument-produce-first = 第一条记录的编号；默认：0
# en: da87ae66
argument-produce-digits = 用前导零把 `{"{"}n{"}"}` 补到此宽度
# en: 0e5ad727
argument-produce-literal = true 表示键或值中的 `{"{"}n{"}"}` 是普通文本；默认：false
# en: 4b3aec6c
argument-produce-rate = 每秒记录数；默认：一次发完
# en: ad6b80c4
argument-produce-endless = 与 rate= 一起使用时持续发送，直到 `rate PRODUCER 0` 将其暂停或发满 100,000 条；默认：false
# en: 6263c5fe
argument-produce-from = 生产者；默认：`producer`，首次使用时启动

# en: 047acd27
command-rate = 改变生产者在进行中的 `produce … rate=` 里每秒发送的记录数。
# en: 8e5b5528
menu-rate = 调整速率
# en: dd9940af
argument-rate-per-second = 每秒记录数；0 表示暂停发送

# en: d1864915
command-consume = 把分区分配给消费者，让它持续读取。
# en: b2c67515
menu-consume = 消费
# en: 622409ad
menu-consume-of-consumer = 读取分区
# en: c1d45379
argument-consume-from = `saved` 从上次提交处开始，没有提交则从最早的偏移量开始；默认：有 group.id 时为 saved，否则为 earliest
# en: 293e72dd
argument-consume-by = 消费者；默认：`consumer`，首次使用时启动

# en: ed3113da
command-commit = 保存消费者的位置。
# en: 47426268
menu-commit = 提交偏移量
# en: 7c6d5298
argument-commit-partition = 要提交的分区；有 group.id 的消费者可以省略，以提交它的所有分区
# en: abacd464
argument-commit-offset = 要提交的偏移量；默认：消费者的当前位置
# en: 1b1f2d16
argument-commit-by = 消费者；默认：`consumer`
# en: 7300a427
argument-commit-mode = 调用 commitSync() 还是 commitAsync()；默认：sync

# en: 52438d77
command-crash = 结束进程，其连接随之关闭，客户端会立即察觉。
# en: e724c679
menu-crash = 崩溃（kill -9）

# en: 9260ba98
command-stop = 交出 Leader 身份，然后退出。
# en: 172be6b4
menu-stop = 停止（受控）

# en: 54f800f6
command-start = 用原来的磁盘启动进程。
# en: cf326051
menu-start = 启动

# en: 2a554346
menu-roll = 重启（受控）
# en: 4caae23b
argument-roll-wait = 等它的所有副本都同步后继续，或一解除隔离就继续；默认：isr
# en: 86956cc7
argument-roll-background = 立即返回，重启在后台继续；默认：false
# en: 7154442f
argument-max = 某次等待超过此时长，这一行就失败；默认：1min

# en: fed70b1d
command-pause = 冻结进程，直到恢复。
# en: 46ab5005
menu-pause = 暂停（长 GC）

# en: 4f952eb0
command-resume = 让暂停的进程继续运行。
# en: f61f4783
menu-resume = 恢复

# en: 59c63ba9
command-power-loss = 丢失只在内存中的内容，且不关闭任何连接，客户端只能等到超时。
# en: b2b7464d
menu-power-loss = 断电（无响应，客户端等到超时）

# en: bf89d5e8
command-lose-disk = 崩溃，并清空磁盘。
# en: 52c4bef3
menu-lose-disk = 清空磁盘

# en: 24e5a1c7
command-slow-disk = 给每次追加增加延迟。
# en: ef3938dd
menu-slow-disk = 让磁盘变慢

# en: 7c699cbf
command-retention = 像保留策略那样，删除一个副本最旧的记录。
# en: 5f5b7bbe
menu-retention = 删除旧记录
# en: 1e5af65b
argument-broker = 拥有该副本的 Broker
# en: 48450406
argument-retention-below = 删除此偏移量之前的记录，但不删除高水位及其之后的记录

# en: 47125aa2
command-bandwidth = 限制 Broker 的网络和磁盘传输记录的速度。
# en: 863cef6e
menu-bandwidth = 限制带宽
# en: ff744fbb
argument-bandwidth-rate = 每秒字节数
# en: 16220612
argument-bandwidth-only = 只限制这一种设备；默认：两者

# en: af8e72a3
command-capacity = 设置 Broker 的磁盘大小。
# en: 09114f4f
menu-capacity = 设置磁盘大小
# en: 47624b1e
argument-capacity-size = 一块磁盘上供所有日志使用的空间
# en: 1b056437
argument-capacity-dir = 它的 log.dirs 之一；默认：每一个
# en: eb173b30
command-fail-disk = 损坏一个日志目录的磁盘。Broker 下次写入那里时才会发现。
# en: c5986989
menu-fail-disk = 损坏一块磁盘
# en: 3ff209e8
argument-dir = 该 Broker 的 log.dirs 之一
# en: 49c45f9f
command-repair-disk = 让损坏的磁盘恢复工作，记录仍在。已将它下线的 Broker 需要重启。
# en: 600d5bb5
menu-repair-disk = 修复磁盘
# en: 9f523565
command-replace-disk = 如果 Broker 在运行就让它崩溃，并给一个日志目录换上空磁盘。
# en: 1b5ade58
menu-replace-disk = 更换一块磁盘

# en: 416e5e79
command-hold-replica = 让一个 Follower 停止拉取。
# en: 5dca16bd
menu-hold-replica = 拖住副本
# en: 3f9af2a8
argument-hold-replica-partition = 副本所属的分区；默认：该 Broker 跟随的所有分区

# en: 819ef6c2
command-release-replica = 让被拖住的 Follower 恢复拉取。
# en: 09627b85
menu-release-replica = 让副本追上

# en: c1035612
command-isolate = 切断它与所有 Broker 和控制器的连接。
# en: 0ed92536
menu-isolate = 孤立

# en: 98d4c55c
command-split = 切断两组进程之间的所有连接。
# en: 21d4456c
menu-split = 分割网络

# en: a0800dfa
command-cut = 阻断所有流量，不通知任何一方。
# en: c9c29625
menu-cut = 切断

# en: 9c24279d
command-heal = 撤除切断和额外延迟。
# en: 87f95c36
menu-heal = 修复
# en: aea5aaba
menu-heal-of-cluster = 修复所有连接
# en: f218f1d5
argument-heal-connection = 要恢复的连接；默认：全部

# en: dcd8612e
command-slow = 给每条消息增加延迟。
# en: a4499751
menu-slow = 减速
# en: db36e0ce
argument-slow-by = 每条消息的额外延迟，作用于这一行指定的每个方向；0ms 表示撤除
# en: b881bb4c
argument-slow-where = 延迟发生在发送方内部，还是从消息离开发送方之后开始；默认：wire

# en: 522165f5
command-hold = 在送达前一刻扣留消息。
# en: 16173805
menu-hold = 扣留
# en: 38c0be59
argument-hold-only = 让响应通过：`hold b2>b1:fetch only=requests` 使 b2 无法拉取，而 b1 仍可从 b2 拉取

# en: be90ea20
command-release = 送达被扣留的消息，并停止扣留。
# en: 894795f5
menu-release = 放行

# en: e61e990b
command-step = 在每个被扣留的方向上各放行一条消息。
# en: 01f53e54
menu-step = 放行一条
# en: 490b0329
argument-step-count = 每个方向的消息条数；默认：1

# en: 63944dfb
command-lose = 丢弃下一条消息，并关闭其连接。
# en: b673d3c5
menu-lose = 丢掉下一条消息

# en: 9937c47e
command-reset = 关闭连接，丢弃在途的消息。
# en: 20821e8c
menu-reset = 重置

# en: 6294958c
command-elect = 像 kafka-leader-election 那样，请求控制器举行选举。
# en: dfab5d0e
menu-elect = 选举 Leader
# en: 380343ca
menu-elect-of-cluster = 选举所有 Leader
# en: 6af84ab4
argument-elect-partition = 要选举 Leader 的分区；默认：所有分区

# en: 1dcc8297
command-reassign = 改变存放该分区的 Broker。
# en: 8a049183
menu-reassign = 迁到其他 Broker
# en: ef61ea11
argument-reassign-replicas = 目标副本，首选 Leader 在前
# en: f369b3af
argument-reassign-throttle = 像 --throttle 一样限制复制速度，直到 `reassign verify` 将其清除；重复这一行即可修改
# en: 348e45ff
argument-reassign-additional = 若为 false，已有重分配在进行时这一行会被拒绝；默认：true
# en: 4153d5cd
argument-reassign-allow-replication-factor-change = 是否允许副本数与之前不同；默认：true

# en: 6aa965f4
command-reassign-cancel = 取消进行中的重分配，恢复为之前的副本。
# en: 2d1f49a5
menu-reassign-cancel = 取消迁移

# en: 2a3f9aba
command-unregister = 从集群元数据中移除该 Broker。
# en: 5423dc48
menu-unregister = 注销

# en: 1ea0a00f
command-config-topic = 修改主题的设置。
# en: a2f1f8cc
menu-config-topic = 设置

# en: 86ee20ce
command-config-cluster = 修改所有主题和 Broker 的默认值。
# en: 2e95fe49
menu-config-cluster = 设置

# en: 3aa1d514
command-config-broker = 修改一个运行中 Broker 的动态配置。
# en: a6819450
menu-config-broker = 复制限流

# en: ae9ea261
command-config-process = 修改一个进程的设置。
# en: 984ccc61
menu-config-process = 设置

# en: 99a9a40e
command-config-producer = 修改生产者的设置。
# en: 3fd9e68f
menu-config-producer = 设置

# en: 63289f9e
command-config-consumer = 修改消费者的设置。
# en: b8483f1e
menu-config-consumer = 设置

# en: 9d516898
command-describe = 打印 kafka-topics --describe 的输出。
# en: c59be057
menu-describe = 查看详情
# en: ed603a44
menu-describe-of-cluster = 查看所有主题
# en: 7b498f48
argument-describe-topic = 要描述的主题；默认：所有主题
# en: 3cddcf67
argument-describe-only = 只打印 kafka-topics 的这个选项所选中的内容
# en: 2181a532
argument-exclude-internal = 不含 Kafka 自己的主题
# en: 79a1523f
argument-describe-from = 由此 Broker 按它自己的元数据作答；默认：控制器的元数据

# en: d0e50170
command-get-offsets = 打印 kafka-get-offsets 的输出。
# en: 51c4168c
menu-get-offsets = 获取偏移量
# en: 5dba0508
menu-get-offsets-of-cluster = 获取所有偏移量
# en: 1d8635a7
argument-get-offsets-of = 主题或分区；默认：所有分区
# en: bad9cd47
argument-get-offsets-time = latest、earliest、max-timestamp、earliest-local、latest-tiered、earliest-pending-upload，对应的数字 -1 到 -6，或以 ms 计的时间戳；默认：latest

# en: 4689dbb6
command-reassign-list = 打印 kafka-reassign-partitions --list 的输出。
# en: 2f1fa6c0
menu-reassign-list = 列出重分配

# en: ce27d304
command-reassign-verify = 报告方案的状态；如果没有进行中的重分配，就清除它的限流。
# en: 24b98931
menu-reassign-verify = 验证迁移
# en: b9709c28
argument-reassign-verify-partition = 代替方案：对照进行中迁移的目标检查这个分区；没有迁移则对照它现有的副本
# en: 1d510c37
argument-reassign-verify-preserve-throttles = 重分配完成后是否保留限流；默认：false

# en: 77be6b6b
command-print = 打印对应的 Kafka 工具迄今的输出：生产者对应 kafka-console-producer，消费者对应 kafka-console-consumer，已命名的请求对应管理工具。
# en: 44d30cc1
menu-print = 在控制台中显示
# en: b7b875a2
argument-print-name = 生产者、消费者，或用 as= 命名的请求
# en: d6d69c88
argument-print-print-timestamp = 打印每条记录的时间戳；默认：false
# en: be3b5adf
argument-print-print-partition = 打印每条记录的分区；默认：false
# en: b56505b8
argument-print-print-offset = 打印每条记录的偏移量；默认：false
# en: bee6d8e6
argument-print-print-epoch = 打印每条记录的 Leader epoch；默认：false
# en: b41e4ae4
argument-print-print-headers = 打印每条记录的消息头；默认：false
# en: 000027d0
argument-print-print-key = 打印每条记录的键；默认：false
# en: 23133c2f
argument-print-print-value = 打印每条记录的值；默认：true
# en: 56c10176
argument-print-max-messages = 消费者读到这么多条记录后退出

# en: 8edd11cb
command-subscribe = 加入消费组，读取分配到的分区。
# en: 3d190e39
menu-subscribe = 订阅
# en: 91ec80d7
argument-by = 有 group.id 的消费者

# en: 7c3ff73c
command-unsubscribe = 放弃分区并退出消费组，不提交。
# en: a2c8de01
menu-unsubscribe = 退出消费组

# en: ad41cf4f
command-stop-polling = 像繁忙的应用那样停止调用 poll()。
# en: 63a26f40
menu-stop-polling = 停止调用 poll()

# en: 79ccf276
command-resume-polling = 应用恢复调用 poll()。
# en: 0e61f578
menu-resume-polling = 恢复调用 poll()

# en: ab1ab680
command-groups-describe = 打印 kafka-consumer-groups --describe 的输出。
# en: 2b305495
menu-groups-describe = 查看详情
# en: 52a311b6
argument-groups-describe-group = 要描述的消费组；默认：所有组
# en: d320e48a
argument-groups-describe-show = 要打印的表格；默认：offsets
# en: 61cd4767
argument-groups-describe-verbose = 附带 epoch 和分配结果

# en: 32ddf091
command-groups-reset-offsets = 移动消费组的已提交偏移量。
# en: c5b8c5e1
menu-groups-reset-offsets = 重置偏移量
# en: 49c8ddcb
argument-group = 消费组的 group.id
# en: f70e8c77
argument-groups-reset-offsets-of = 主题或分区，用逗号分隔；默认：所有存有偏移量的分区
# en: 94ce2387
argument-groups-reset-offsets-to = 新的偏移量：earliest、latest、current 或一个数字
# en: 64768726
argument-groups-reset-offsets-shift-by = 代替 to=：前移这么多条记录，负数则后退
# en: 1c813f6c
argument-groups-reset-offsets-by-duration = 代替 to=：移到存在时间不超过此值的第一条记录
# en: e65ad17f
argument-groups-reset-offsets-execute = true 表示提交并等待完成；默认：只试运行
# en: 09d313ec
argument-groups-background = 向协调器发送一次请求后立即返回，没有输出；默认：false

# en: 236e72c2
command-groups-delete = 删除没有成员的消费组及其偏移量。
# en: ce41734c
menu-groups-delete = 删除消费组

# en: 676165be
command-transaction-begin = 调用 beginTransaction()。
# en: cd73d777
menu-transaction-begin = 开始事务
# en: a2526e6e
argument-producer = 有 transactional.id 的生产者

# en: 0fc625ea
command-transaction-commit = 调用 commitTransaction()。
# en: 6e8a9007
menu-transaction-commit = 提交事务

# en: a3f9496d
command-transaction-abort = 调用 abortTransaction()。
# en: 5b6c9308
menu-transaction-abort = 中止事务

# en: 23cfb620
command-transaction-copy = 开始一个“读取、处理、写入”事务。
# en: e2d51481
menu-transaction-copy = 在事务中复制消费者的记录

# en: 1655592c
command-add-controller = 再启动一个磁盘为空的控制器。
# en: 7ea4e8ed
menu-add-controller = 再启动一个控制器
# en: 4ecfdb38
argument-add-controller-id = 新控制器的 ID，如 c4；默认：最大 ID 加一

# en: fe481db0
command-add-voter = 把已追上的观察者提升为投票者，相当于 kafka-metadata-quorum add-controller。
# en: 17cd05a0
menu-add-voter = 加入投票者
# en: ff9b3df1
argument-controller = 控制器，用 ID、角色或别名指定

# en: 3e8fd37d
command-remove-voter = 把投票者变为观察者，相当于 kafka-metadata-quorum remove-controller。
# en: d981d526
menu-remove-voter = 移出投票者
# en: d8798258
command-roll = 正常停止一个进程，并立即重新启动它。如果需要停机时间，请分别停止和启动。
# en: 588851af
argument-slow-disk-by = 每次追加的额外延迟；0ms 表示取消，60s 会让 Follower 掉出 ISR
