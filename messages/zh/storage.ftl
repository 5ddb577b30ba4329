# en: 0c817980
write-error = { $why ->
    [full] 它的磁盘已满
    [broken] 它的磁盘已损坏
   *[other] 一次写入失败了
}
# en: 33e6dafe
cleaning-cause = { $why ->
    [replaced] 有同键的新记录
    [expired] 它是墓碑或事务标记，且已过了 delete.retention.ms
    [aborted] 它的事务已中止
    [no-key] 它没有键
   *[other] { $why }
}
# en: 25a1c0be
event-disk-failed = { NODE($nodes) } 上 { $path } 的磁盘损坏了。
# en: 6220fdda
event-disk-repaired = { NODE($nodes) } 上 { $path } 的磁盘恢复工作。
# en: 9aa9e87c
event-disk-replaced = { NODE($nodes) } 上 { $path } 的磁盘换成了空磁盘。
# en: 78d5efbc
event-disk-resized = { $size ->
    [none] { NODE($nodes) } 上 { $path } 的空间限制已取消。
   *[other] { NODE($nodes) } 上 { $path } 的空间设为 { $size }。
}
# en: 77832c3e
event-directory-failed = { $halts ->
    [true] Broker { $broker } 终止了。它离不开 { $path }，而{ write-error }。
   *[false] Broker { $broker } 将 { $path } 下线：{ write-error }。其中的副本：{ $replicas }。
}
# en: 014ab238
event-directory-unreported = Broker { $broker } 开始关闭：它没能在 log.dir.failure.timeout.ms 内报告日志目录故障。
# en: bdea73e9
event-directory-changed = Broker { $broker } 把它的 { $partition } 副本迁到了 { $path }。
# en: 25d7ec7b
event-compacted = Broker { $broker } 压实了 { $partition } 偏移量 { $below } 之前的部分，移除了 { $removed } 条记录。{ $tombstones ->
    [0] { "" }
   *[other] 其中有 { $tombstones } 个过期的墓碑。
}
# en: 6c1068e3
event-tombstone-missed = Broker { $broker } 在 { $partition } 中仍保留已删除的键 { $key }：它的 Leader 已移除了偏移量 { $offset } 的墓碑。
# en: 12b06cd8
event-marker-missed = Broker { $broker } 错过了 { $partition } 中一个事务的结束：它的 Leader 已移除了偏移量 { $offset } 的标记。
# en: 65ecc4c9
event-topic-auto-created = 因为 { NODE($client) } 请求了主题 { $topic }，Broker { $broker } 让它按默认值创建了出来。
# en: d13fc5e8
narration-directory-text = 只有写入失败时，Broker 才知道磁盘已满或损坏。
# en: 43874dcf
narration-repair-disk-text = 它的记录完好无损。已将它下线的 Broker 要重启后才会再用它。
# en: 32f8efca
narration-replace-disk-text = 这个 Broker 失去了该磁盘上的副本，其他磁盘上的完好无损。
# en: e33cd74f
narration-change-directory-failed = { SUBJECT($node) } 将 { $path } 连同其中的副本下线：{ write-error }。
# en: 2c1dd6aa
narration-change-directory-unreported = { SUBJECT($node) } 开始关闭：它没能在 log.dir.failure.timeout.ms 内报告日志目录故障。
# en: 05cb59c0
narration-change-directory-changed = { SUBJECT($node) } 把 { $partitions } 迁到了 { $path }。
# en: d1288a60
narration-change-compacted = { SUBJECT($node) } 压实了它的 { $partitions } 日志，其余记录的偏移量不变。
# en: a9ebf5d2
narration-change-tombstone-missed = { SUBJECT($node) } 在 { $partitions } 中保留了已删除的键 { $key }：墓碑还没被复制，它的 Leader 就在 delete.retention.ms 之后将其移除了。
# en: 701894b9
narration-change-marker-missed = { SUBJECT($node) } 错过了 { $partitions } 中一个事务的结束：标记还没被复制，它的 Leader 就在 delete.retention.ms 之后将其移除了。
# en: d16ceb3b
narration-change-auto-created = { SUBJECT($node) } 请求了不存在的 { $topic }，于是它被自动创建，{ $replicas ->
    [none] 使用默认配置
    [1] 只有一个副本
   *[other] 有 { $replicas } 个副本
}（auto.create.topics.enable）。
# en: a9097dbe
why-places-by-count = Broker { $broker } 把新副本放进副本最少的目录。它不看大小，也从不自行迁移副本。
# en: fe4bef27
why-directory-use = { $path } 有 { $replicas } 个副本，已用 { $used }。
# en: 66e3236c
why-directory-offline = Broker { $broker } 在写入失败时将 { $path } 下线：{ write-error }。其中的副本保持离线，直到 Broker 带着可用的磁盘重启。
# en: 97f23b5b
why-cleaned = 压实已从 Broker { $broker } 的日志中移除 { $partition } 的偏移量 { $offset }：{ $newer ->
    [none] { cleaning-cause }。
   *[other] 偏移量 { $newer } 的记录有相同的键，取代了它。
}
# en: fa48a396
why-undeleted = 键 { $key } 在偏移量 { $tombstone } 被删除，但 Broker { $broker } 从未收到那个墓碑：它的 Leader 在 delete.retention.ms 之后已将其移除。所以偏移量 { $offset } 的值还在。
# en: 5f0b6213
why-not-cleaned = Broker { $broker } 的清理器还没处理偏移量 { $offset }{ $why ->
    [ratio] ：日志中新内容的比例未超过 min.cleanable.dirty.ratio。
    [active-segment] ：它在活跃日志段中，只有之后的记录才能关闭该段。
    [unstable] ：日志段中有未提交或属于未结束事务的记录时，清理器就停在那里。
    [min-lag] ：日志段中有未满 min.compaction.lag.ms 的记录时，清理器就停在那里。
   *[other] 。
}
# en: e994391e
history-cleaned = 后来压实移除了它：{ cleaning-cause }。这不算丢失。
# en: f93aae28
why-kept-by-policy = 保留策略对它不适用，因为它的 cleanup.policy 不含 delete。
# en: 35a7d5e2
event-auto-creation-refused = Broker { $broker } 未能为 { NODE($client) } 创建主题 { $topic }：{ $error }。
# en: 7cbf6eed
narration-same-brokers = { $name } 的副本位于 { broker-list }。
# en: 884dcf5c
narration-directory-copying = 一个 broker 正把日志复制到自己的另一块磁盘，同时继续提供服务。
# en: aff102a5
narration-directory-moved = 在同一个 broker 的磁盘之间迁移，不会改变 leader 和 ISR。
# en: 44a5a572
narration-change-auto-creation-refused = { SUBJECT($node) } 请求了一个不存在的主题，其自动创建被拒绝：{ $error }。
