# en: fc1729f7
event-tool-run = 运维人员运行了 { $program }。
# en: 33ba1bf6
event-actors = { SUBJECT($nodes) }
# en: f84f4fa0
event-acted = { $command ->
    [finish] 检验开始了。
    [crash] { event-actors } 崩溃了。
    [stop] { event-actors } 收到 SIGTERM，开始受控关闭。
    [close] { event-actors } 调用了 close()。
    [start] { event-actors } 启动了。
    [roll] { NODE($nodes) } 开始重启。
    [pause] { event-actors } 暂停了。
    [resume] { event-actors } 恢复了。
    [power-loss] { event-actors } 断电了，只在内存中的内容全部丢失。
    [lose-disk] { NODE($nodes) } 的磁盘被清空。
    [capacity] { $value ->
        [none] { NODE($nodes) } 的磁盘空间限制已取消。
       *[other] { NODE($nodes) } 的磁盘空间被设为 { $value }。
    }
    [bandwidth] { $value ->
        [none] { NODE($nodes) } 的{ event-device }限速已取消。
       *[other] 运维人员把 { NODE($nodes) } 的{ event-device }限制为 { $value }。
    }
    [slow-disk] { $value ->
        [0] { NODE($nodes) } 的磁盘不再减速。
       *[other] { NODE($nodes) } 的每次追加现在多花 { DURATION($value) }。
    }
    [retention] { NODE($nodes) } 对 { $name } 中偏移量 { $value } 之前的记录执行了保留策略。
    [move-replica] { event-actors } 被要求把 { $name } 迁移到自己的另一块磁盘。
    [hold-replica] { event-actors } 停止拉取 { narration-followed }。
    [release-replica] { event-actors } 可以继续拉取 { narration-followed }。
    [add-broker] { event-actors } 被加入集群。
    [add-controller] { event-actors } 以观察者身份加入。
    [alias] 故事给 { NODE($nodes) } 起了别名。
    [isolate] { NODE($nodes) } 与其他 Broker 和控制器之间的网络被切断。
    [split] 网络被分割：一侧是 { NODE($nodes) }，另一侧是 { NODE($value) }。
    [cut] { $link }的网络被切断。
    [heal] { $link }的网络已修复。
    [slow] { $value ->
        [0] { $link }的消息不再减速。
       *[other] { $link }的消息现在多花 { DURATION($value) }。
    }
    [hold] { $value ->
        [true] { $link }的请求被扣留。
       *[other] { $link }的消息被扣留。
    }
    [release] { $link }被扣留的消息已放行。
    [step] { $value ->
        [1] { $link }被扣留的消息放行了一条。
       *[other] { $link }被扣留的消息最多放行了 { $value } 条。
    }
    [lose] { $link }的下一条消息将会丢失。
    [reset] { $link }的连接被重置。
    [producer] 添加了生产者“{ $nodes }”。
    [console-producer] 添加了控制台生产者“{ $nodes }”。
    [consumer] 添加了消费者“{ $nodes }”。
    [rate] { $value ->
        [none] { SUBJECT($nodes) } 暂停了发送。
       *[other] { SUBJECT($nodes) } 现在每 { DURATION($value) } 发送一条记录。
    }
    [consume] { SUBJECT($nodes) } 分到了 { $name }。
    [commit] { SUBJECT($nodes) } 被要求提交偏移量。
    [subscribe] { SUBJECT($nodes) } 订阅了 { AND($name) }。
    [unsubscribe] { SUBJECT($nodes) } 取消了订阅。
    [stop-polling] { SUBJECT($nodes) } 停止调用 poll()。
    [resume-polling] { SUBJECT($nodes) } 恢复调用 poll()。
    [request] 向 { NODE($nodes) } 发送了一个关于 { $name } 的请求。
    [transaction-init] { SUBJECT($nodes) } 调用了 initTransactions()。
    [transaction-begin] { SUBJECT($nodes) } 调用了 beginTransaction()。
    [transaction-commit] { SUBJECT($nodes) } 调用了 commitTransaction()。
    [transaction-abort] { SUBJECT($nodes) } 调用了 abortTransaction()。
    [transaction-offsets] { SUBJECT($nodes) } 调用了 sendOffsetsToTransaction()。
    [transaction-copy] { SUBJECT($nodes) } 开始在事务中复制消费者的记录。
    [kafka-transactions-abort] 运维人员请求中止一个悬挂事务。
    [kafka-transactions-force-terminate] 运维人员请求终止一个事务。
    [groups-reset-offsets] 运维人员请求重置消费组 { $name } 的偏移量。
    [groups-delete] 运维人员请求删除消费组 { $name }。
    [topic] 运维人员请求创建主题 { $name }。
    [create-partitions] 运维人员请求把 { $name } 增加到 { $value } 个分区。
    [delete-topic] 运维人员请求删除主题 { $name }。
    [elect] { event-election-asked }
    [elect-each] { event-election-asked }
    [reassign] 运维人员请求把 { $name } 迁到副本 { $value }。
    [reassign-plan] 运维人员请求迁移 { AND($name) }。
    [reassign-cancel] 运维人员请求取消 { AND($name) } 的迁移。
    [reassign-verify] 运维人员验证了 { AND($name) } 的迁移。
    [unregister] 运维人员请求注销 { NODE($nodes) }。
    [add-voter] 运维人员请求把 { NODE($nodes) } 加入投票者。
    [remove-voter] 运维人员请求把 { NODE($nodes) } 移出投票者。
    [config-topic] 运维人员请求为 { $name } 设置 { AND($value) }。
    [config-cluster] 运维人员请求为整个集群设置 { AND($value) }。
    [config-broker] 运维人员请求为 { NODE($nodes) } 设置 { AND($value) }。
    [config-process] { event-configured }
    [config-producer] { event-configured }
    [config-consumer] { event-configured }
    [rule] { $value ->
        [true] 规则 { $name } 已开启。
       *[false] 规则 { $name } 已关闭。
    }
   *[other] 故事执行了命令“{ $command }”。
}
# en: 064da17e
event-configured = 运维人员为 { NODE($nodes) } 设置了 { AND($value) }。
# en: 3a92fb6c
event-election-asked = { $value ->
    [true] 运维人员请求了 Unclean 选举。
   *[false] 运维人员请求了首选 Leader 选举。
}
# en: 12093665
event-given = { COUNT($keys) ->
    [0] { SUBJECT($producer) } 收到 { n-records }，要发往 { $topic }。
   *[other] { SUBJECT($producer) } 收到 { n-records }，要发往 { $topic }，键为 { AND($keys) }。
}
# en: 45a48b30
event-given-at-rate = { SUBJECT($producer) } 陆续收到 { n-records }，要发往 { $topic }，每秒 { $rate } 条。
# en: 0795b96f
event-given-endlessly = 从现在起，{ NODE($producer) } 每秒收到 { $rate } 条发往 { $topic } 的记录。
# en: 718e0002
event-produce-sent = { SUBJECT($producer) } 以 acks={ $acks } 向 Broker { $to } 发送了{ $what }。
# en: de55cf9e
event-appended = Broker { $broker } 追加了{ $what }。LEO { $base_offset } → { $log_end_offset }，高水位仍是 { $high_watermark }。
# en: e1e7d0c2
event-acknowledged = { $acks ->
    [0] { SUBJECT($producer) } 认为已发送{ $what }。acks=0 时 Broker 从不响应。
    [1] { event-acknowledged-after }，因为 Leader 已写入（acks=1）。
   *[all] { event-acknowledged-after }，因为每个同步副本都已拥有（acks=all）。
}
# en: 513f5082
event-acknowledged-after = { $base_offset ->
    [none] { SUBJECT($producer) } 在发送 { DURATION($after) } 后得知已成功写入{ $what }
   *[other] { SUBJECT($producer) } 在发送 { DURATION($after) } 后得知{ $what } 位于{ OFFSETS($base_offset, $records) }
}
# en: b853d4b0
event-send-failed = { $ever_sent ->
    [true] { SUBJECT($producer) } 放弃了{ $what }。{ error-explained }除非每次尝试都在追加之前被拒绝，否则批次仍可能已存储。
   *[false] { SUBJECT($producer) } 放弃了{ $what }。{ error-explained }批次从未离开客户端。
}
# en: 969348de
event-duplicate-recognised = Broker { $broker } 已有这个生产者的序列号 { $sequence }：{ n-records }，位于偏移量 { $base_offset }。它没有写入，给出与第一次相同的响应。
# en: 2b600666
event-producer-epoch-bumped = { $epoch ->
    [none] { SUBJECT($producer) } 的 epoch 已用完，申请新的生产者 ID。
   *[other] { SUBJECT($producer) } 把 epoch 提升到 { $epoch }。序列号从 0 重新开始。
}
# en: c2b04566
event-refused = Broker { $broker } 拒绝了来自 { NODE($from) } 的 { $api }。{ error-explained }
# en: 06d87e88
event-answered = { $error ->
    [none] { SUBJECT($client) } 从 { NODE($from) } 收到了 { $api } 的响应。
   *[other] { SUBJECT($client) } 的 { $api } 从 { NODE($from) } 得到了错误。{ error-explained }
}
# en: ff800400
event-copied = Broker { $broker } 追加了从 Broker { $leader } 复制的{ $what }。Broker { $leader } 还不知道。
# en: f3d8e7c8
event-fetched-first = Broker { $broker } 从偏移量 { $fetch_offset } 拉取：这是它在本 epoch 的第一次拉取。现在 Broker { $leader } 知道了它的日志末端偏移量。
# en: 27546b74
event-fetched-more = Broker { $broker } 从偏移量 { $fetch_offset } 拉取。Broker { $leader } 由此得知之前的记录它都有了：{ $knew } → { $fetch_offset }。
# en: 7f672ed7
event-fetched-less = Broker { $broker } 从偏移量 { $fetch_offset } 拉取。Broker { $leader } 由此得知它的记录比之前少了：{ $knew } → { $fetch_offset }。
# en: db39896f
event-fetch-answered = { $records ->
    [0] Broker { $leader } 响应了 { broker-list }：没有记录，高水位为 { $high_watermark }。
   *[other] Broker { $leader } 响应了 { broker-list }：{ $what }，高水位为 { $high_watermark }。
}
# en: 8ed70a36
event-high-watermark-moved = { $committed ->
    [0] 高水位 { $from } → { $to }。
   *[other] 高水位 { $from } → { $to }：{ $what } 已提交，消费者可以读取。
}
# en: 8b358177
event-high-watermark-heard = Broker { $broker } 得知了高水位：{ $from } → { $to }。
# en: cea25cb6
event-high-watermark-restored = Broker { $broker } 从磁盘恢复了高水位 { $to }。
# en: fd614eb7
event-truncated = Broker { $broker } 截断了日志：LEO { $from } → { $to }。Leader 的日志里没有那个 epoch 的{ $what }。
# en: 0d819e28
event-isr-changed = ISR { $from } → { $to }，由控制器写入。
# en: 04fbfe40
event-isr-under-minimum = { $holds_high_watermark ->
    [false] { event-isr-changed }这少于 min.insync.replicas={ $min_insync_replicas }：acks=all 被拒绝。
   *[true] { event-isr-changed }这少于 min.insync.replicas={ $min_insync_replicas }：acks=all 被拒绝，高水位无法前进。
}
# en: 08122a82
event-isr-proposed = { COUNT($reasons) ->
    [0] Broker { $broker } 向控制器请求 ISR { $from } → { $to }。
   *[other] Broker { $broker } 向控制器请求 ISR { $from } → { $to }：{ JOIN($reasons, separator: "；") }。
}
# en: 82f63261
event-reason-lagging = Broker { $broker } 已有 { DURATION($behind_for) } 没有追上，位于 { $log_end_offset }
# en: 8f880104
event-reason-never-caught-up = Broker { $broker } 一次也没有追上这个 Leader 的日志末端
# en: 75017709
event-reason-caught-up = Broker { $broker } 已到达高水位
# en: 82af8fac
event-proposal-refused = 控制器拒绝了 Broker { $broker } 提议的 ISR。{ error-explained }
# en: af311300
event-elr-changed = { COUNT($to) ->
    [0] ELR 被清空；原来是 { $from }。
   *[other] ELR { $from } → { $to }。其成员不在 ISR 中，但控制器认为它们拥有全部已提交记录。
}
# en: a3e98015
event-leader-elected = { $to ->
    [none] Leader { $from } → 无，epoch 为 { $epoch }。没有副本可以当选：分区离线。
   *[other] { $unclean ->
        [true] Leader { $from } → { $to }，epoch 为 { $epoch }。它没有同步：已提交记录可能丢失。
       *[false] Leader { $from } → { $to }，epoch 为 { $epoch }。
    }
}
# en: dec67fcc
event-became-leader = Broker { $broker } 成为 epoch { $epoch } 的 Leader，LEO 为 { $log_end_offset }，高水位为 { $high_watermark }。
# en: d3c6b933
event-became-follower = { $leader ->
    [none] Broker { $broker } 得知了 epoch { $epoch }：没有 Leader，所以它不拉取。
   *[other] Broker { $broker } 在 epoch { $epoch } 成为 Broker { $leader } 的 Follower。
}
# en: ebe26049
event-topic-created = 主题 { $topic } 已创建，有 { n-partitions }。
# en: e819e312
event-topic-deleted = 控制器删除了主题 { $topic }。各 Broker 得知后会丢弃相应的副本。
# en: 9cacb2ac
event-partitions-added = { $count ->
    [1] 主题 { $topic } 增加了分区 { $first }。
   *[other] 主题 { $topic } 增加了分区 { $first } 到 { $last }。
}同一个键今后可能属于另一个分区；已有的记录不会移动。
# en: b1617ffd
event-config-changed = { $is_set ->
    [true] { event-config-owner }：{ $name }={ $value }。
   *[false] { event-config-owner }：{ $name } 恢复为默认值。
}
# en: 8edb9944
event-config-owner = { $is_topic ->
    [true] { $resource }
   *[false] 所有 Broker
}
# en: ffd79e67
event-replicas-changed = { $partition } 的副本：{ $from } → { $to }。
# en: 8d87a710
event-replica-deleted = Broker { $broker } 删除了 { $partition } 的副本，该分区已不再分配给它。
# en: ead098b6
event-log-removed = Broker { $broker } 移除了 { $partition } 已删除副本的目录。磁盘空间已释放。
# en: 5cc43675
event-stray-log-found = Broker { $broker } 发现 { $partition } 的一条日志已不属于自己，把它重命名为残留（stray）日志。它会留在磁盘上，直到运维人员删除。
# en: 368e4bce
event-log-start-moved = Broker { $broker } 删除了 { $partition } 最早的记录：日志起点从 { $from } 变为 { $to }。
# en: 3e70b6e6
event-log-start-restored = Broker { $broker } 上 { $partition } 已删除的记录重现了：日志起点从 { $from } 变为 { $to }。它的进程结束时，日志起始偏移量还没有写入磁盘。
# en: c2f7acf2
event-broker-registered = Broker { $broker } 向控制器注册，得到 Broker epoch { $epoch }。
# en: b40ec604
event-broker-fenced = 控制器隔离了 Broker { $broker }。控制器再次收到它的消息之前，它不能担任 Leader。
# en: 63812fac
event-broker-unfenced = 控制器解除了 Broker { $broker } 的隔离。它又可以提供服务并加入 ISR 了。
# en: 3df20c97
event-broker-unregistered = 控制器注销了 Broker { $broker }。它不能再担任 Leader 或加入 ISR，但在副本被重分配之前仍留在分配列表中。
# en: 457f9e1b
event-controlled-shutdown-began = Broker { $broker } 请求关闭。控制器先把它的 Leader 身份移走。
# en: 43b7e152
event-process-started = { SUBJECT($node) } 启动了。
# en: a7d09988
event-process-crashed = { SUBJECT($node) } 崩溃了。还没有谁知道。
# en: bb3208b4
event-process-stopped = { SUBJECT($node) } 停止了。
# en: 3c4be4d2
event-process-paused = { SUBJECT($node) } 暂停了，就像长时间的垃圾回收。它保留状态，但不处理消息。
# en: 99856438
event-process-resumed = { SUBJECT($node) } 恢复了。它先读取套接字中等待的消息，再触发过期的定时器。
# en: 56f7fb42
event-link-cut = 从 { NODE($from) } 到 { NODE($to) } 的连接被切断。消息会一直卡住，直到连接修复。
# en: cffcf8f4
event-link-healed = 从 { NODE($from) } 到 { NODE($to) } 的连接已修复。
# en: dbdb4a42
event-link-held = 从 { NODE($from) } 到 { NODE($to) } 的消息被扣留在途中。
# en: 655f7ce9
event-link-slowed = 从 { NODE($from) } 到 { NODE($to) } 的消息现在多花 { DURATION($latency) }。
# en: 299cb431
event-finding = 不变式 { $invariant } 被违反：{ $text }
# en: c6cdd96e
event-consumer-read = { SUBJECT($consumer) } 读取了{ $what }。消费位置：{ $from } → { $position }。
# en: e48b1685
event-consumer-saved = { SUBJECT($consumer) } 保存了偏移量 { $offset }。重启后它从那里继续。
# en: 8b0d3623
event-position-truncated = { SUBJECT($consumer) } 后退了：消费位置 { $from } → { $to }。新 Leader 没有它在那里读过的记录。
# en: 24fbcca2
event-position-reset = { SUBJECT($consumer) } 跳转了：消费位置 { $from } → { $to }。Leader 的日志里没有它的位置，所以由 auto.offset.reset 决定。
# en: e7918ef9
event-group-loaded = Broker { $broker } 成为消费组 { $group } 的协调器。它从日志中读出了偏移量和 { n-members }。
# en: ec008113
event-group-rebalances = 消费组 { $group } 必须重平衡：{ rebalance-cause }。
# en: 55f68465
event-group-state-changed = 消费组 { $group } 变为 { $state }，epoch 为 { $epoch }。
# en: 111d35b8
event-assignment-changed = { $change ->
    [lost] { SUBJECT($consumer) } 失去了 { $revoked }：它不再是成员。
    [revoked] { SUBJECT($consumer) } 放弃了 { $revoked }。
    [gained] { SUBJECT($consumer) } 得到了 { $gained }。
   *[both] { SUBJECT($consumer) } 放弃了 { $revoked }，得到了 { $gained }。
}
# en: 853e0a53
event-member-starts = { $offset ->
    [-1] { SUBJECT($consumer) } 没有找到 { $partition } 的已提交偏移量，所以由 auto.offset.reset 决定起点。
   *[other] { SUBJECT($consumer) } 从消费组的已提交偏移量 { $offset } 开始读取 { $partition }。
}
# en: 76ad7d12
event-offset-committed = 消费组 { $group } 提交了 { $partition } 的偏移量 { $offset }。下一个得到该分区的成员从那里开始。
# en: 34ffa1be
event-commit-failed = { SUBJECT($consumer) } 的一次提交因 { $exception } 失败。{ error-explained }
# en: 707695be
event-poll-interval-exceeded = { SUBJECT($consumer) } 退出了消费组 { $group }：它的应用超过 max.poll.interval.ms 没有调用 poll()。
# en: 0d7fe8af
event-poll-failed = { SUBJECT($consumer) } 的 poll() 抛出了 { $exception }。
# en: 6e955f4e
event-txn-call-ended = { $exception ->
    [none] { event-txn-call-returned }
   *[other] { $error ->
        [none] { event-txn-call-threw }
       *[other] { SUBJECT($producer) }：{ $method }() 抛出了 { $exception }。{ error-explained }
    }
}
# en: 56b220d2
event-txn-call-returned = { SUBJECT($producer) }：{ $method }() 已返回。{ $method ->
    [initTransactions] 它有了自己的 epoch，之前使用同一 transactional.id 的生产者已被隔离。
    [beginTransaction] 还没有 Broker 知道这个事务。
    [sendOffsetsToTransaction] 只有事务提交，这些偏移量才对消费组生效。
    [commitTransaction] 提交已成定局。各分区得到事务标记后，读者就能看到。
    [abortTransaction] 它写过的记录留在日志里，read_committed 会略过它们。
   *[other] { "" }
}
# en: f095d02c
event-txn-call-threw = { SUBJECT($producer) }：{ $method }() 抛出了 { $exception }。{ $exception ->
    [TimeoutException] max.block.ms 已过。请求仍在继续，仍可能成功。
    [IllegalStateException] 生产者的当前状态不允许这个调用。
   *[other] { "" }
}
# en: 90a465f8
event-txn-state-changed = 协调器 Broker { $broker } 把 { $id } 记为 { $state }，生产者 epoch 为 { $epoch }。{ $expired ->
    [true] 它持续的时间超过了 transaction.timeout.ms。
   *[false] { $fenced ->
        [true] 另一个生产者占用了这个 transactional.id。
       *[false] { event-txn-state-meaning }
    }
}
# en: 2548d991
event-txn-state-meaning = { $state ->
    [Empty] 只有这个 epoch 可以写入。
    [Ongoing] 它现在知道哪些分区将需要事务标记。
    [PrepareCommit] 提交已成定局；随后写入事务标记。
    [PrepareAbort] 中止已成定局；随后写入事务标记。
   *[other] 每个分区都有了事务标记。
}
# en: 0841f348
event-txn-marker-written = { $committed ->
    [true] 偏移量 { $offset } 是提交标记。
   *[false] 偏移量 { $offset } 是中止标记。
}高水位越过它后，{ $partition } 中的事务就结束了。
# en: a3af6098
event-txn-markers-resumed = 新协调器 Broker { $broker } 在日志中发现 { $id } 处于 { $state }，于是发送事务标记。
# en: 7944d45b
event-txn-not-verified = Broker { $broker } 无法确认 { $partition } 在 { $id } 的事务中。{ error-explained }
# en: 776ecc7c
event-quorum-role-changed = { $role ->
    [prospective] { SUBJECT($controller) } 没有收到 Leader 的消息，发起了预投票。它的 epoch 仍是 { $epoch }。
    [candidate] { SUBJECT($controller) } 在 epoch { $epoch } 参选，并投了自己一票。
    [leader] { SUBJECT($controller) } 赢得了 epoch { $epoch }。多数派有了它的第一条记录后，它才成为活跃控制器。
    [resigned] { SUBJECT($controller) } 卸任了 epoch { $epoch } 的 Leader。
    [unattached] { SUBJECT($controller) } 进入 epoch { $epoch }，不知道其中的 Leader。
    [observer] { SUBJECT($controller) } 跟随了 epoch { $epoch } 的 Leader，没有投票权。
   *[follower] { SUBJECT($controller) } 跟随了 epoch { $epoch } 的 Leader。
}
# en: e4485c10
event-vote-answered = { $verdict ->
    [granted] { SUBJECT($voter) } 同意了 { NODE($candidate) } { event-vote }。
    [has-leader] { SUBJECT($voter) } 拒绝了 { NODE($candidate) } { event-vote }：它仍有 Leader。
    [already-voted] { SUBJECT($voter) } 拒绝了 { NODE($candidate) } { event-vote }：它在本 epoch 已经投过票。
    [log-behind] { SUBJECT($voter) } 拒绝了 { NODE($candidate) } { event-vote }：它自己的日志更新。
   *[other] { SUBJECT($voter) } 拒绝了 { NODE($candidate) } { event-vote }。
}
# en: 1b465e49
event-vote = { $pre_vote ->
    [true] 的预投票请求
   *[false] 在 epoch { $epoch } 的投票请求
}
# en: 361f7088
event-controller-activated = { SUBJECT($controller) } 在 epoch { $epoch } 成为活跃控制器。每个未被隔离的 Broker 都得到了新会话。
# en: 4a75f189
event-metadata-appended = { $as_leader ->
    [true] { SUBJECT($controller) } 写入了元数据日志的{ OFFSETS($from, $count) }。
   *[false] { SUBJECT($controller) } 复制了元数据日志的{ OFFSETS($from, $count) }。
}
# en: ad524004
event-metadata-committed = { SUBJECT($controller) } 提交了元数据日志中偏移量 { $to } 之前的部分。
# en: e774e1a6
event-metadata-truncated = { SUBJECT($node) } 截断了元数据日志：{ $from } → { $to }。Leader 没有那些记录。
# en: eb8e143c
event-voters-changed = { $added ->
    [true] { SUBJECT($controller) } 写入了包含 { NODE($voter) } 的投票者集合。
   *[false] { SUBJECT($controller) } 写入了不含 { NODE($voter) } 的投票者集合。
}它在提交之前就立即生效。
# en: 8dc5f28e
event-controller-found = Broker { $broker } 得知 { NODE($controller) } 是仲裁组的 Leader。
# en: 1676dfcf
event-not-controller = { SUBJECT($asker) } 从 { NODE($controller) } 收到 NOT_CONTROLLER。它会再次请求。
# en: ad2b97c3
event-raft-halted = { why-process-halted }
# en: b0241bbc
event-device = { $name ->
    [network] 网络
    [disk] 磁盘
   *[both] 网络和磁盘
}
