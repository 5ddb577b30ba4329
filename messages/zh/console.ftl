# en: 80996f07
console-offset = { $topic } 分区 { $partition } 中的偏移量 { $offset }。使用 --time latest 时它是高水位：低于它的记录可读。使用 --time earliest 时它是日志的起点。
# en: f58ac3d8
console-meaning = { $kind ->
    [Topic] 主题的名称：{ $value }。
    [TopicId] 创建主题时分配的随机 ID。删除后重建的主题会得到新的 ID。
    [PartitionCount] 分区数：{ $value }。分区从 0 开始编号。
    [ReplicationFactor] 第一个分区的副本数：{ $value }。仍在添加中的副本不计入。
    [Configs] { $value ->
        [none] 这个主题没有与 Kafka 默认值不同的设置。
       *[other] 与 Kafka 默认值不同的设置，无论是设在主题上还是整个集群上。
    }
    [Partition] 主题的分区 { $value }：一条有序日志。
    [Leader] { $value ->
        [none] 没有 Leader：分区离线。有资格的副本回来之前，不能写也不能读。
       *[other] Broker { $value } 是 Leader：由它接受写入。这是控制器的元数据；Broker 可能稍后才得知。
    }
    [Replicas] 分区被分配到的 Broker：{ $value }。第一个（{ $first }）是首选 Leader。列表也包括已宕机的 Broker。
    [Isr] { $value ->
        [none] 没有同步副本。
       *[other] 同步副本：{ $value }。acks=all 等待它们，下一任 Leader 也出自其中。Follower 会留在列表中，直到滞后达到 replica.lag.time.max.ms，或其 Broker 被隔离或关闭。
    }
    [Elr] { $value ->
        [none] 没有有资格当选的副本：ISR 之外没有哪个副本确知拥有全部已提交记录。
       *[other] 有资格当选的副本：{ $value }。它们在 ISR 降到 min.insync.replicas 以下时退出。控制器认为它们拥有全部已提交记录，ISR 成员都不能担任 Leader 时会从中选出一个。
    }
    [LastKnownElr] { $value ->
        [none] 没有记录最后已知 Leader。
       *[other] Broker { $value } 是分区离线前的最后一任 Leader。ISR 和 ELR 都为空时它可以再次当选，尽管可能缺少已提交记录。
    }
    [Adding-Replicas] 重分配正在添加的副本：{ $value }。它们追上后加入 ISR。
    [Removing-Replicas] 重分配正在移除的副本：{ $value }。新增的副本进入 ISR 后，它们就被删除。
    [offset-skipped] Leader 没有返回偏移量。工具继续处理其他分区。
    [elected] 控制器为这些分区选出了新 Leader。Broker 从元数据日志中得知。
    [already-elected] 这些分区的 Leader 已经是所请求的那个。
    [election-failed] 控制器没有找到有资格的副本。
    [exception] 堆栈跟踪的第一行。这里省略了各个栈帧。
    [elections-failed] 只要有选举失败，工具就以错误退出。
    [plan] 重分配方案：每个分区的 Broker，首选 Leader 在前。“any”表示由 Broker 选择日志目录。
    [rollback] 上面的方案是当前的分配。执行它可以撤销迁移。
    [move-started] 控制器已记录新副本。它们像其他 Follower 一样拉取；新副本都进入 ISR 后，旧副本被移除。
    [move-cancelled] 新增的副本被移除。其他副本保留，顺序以重分配给出的为准。
    [move-in-progress] 有新增的副本还不在 ISR 中。
    [move-completed] 副本与方案一致，顺序也相同。
    [no-move] 没有进行中的重分配，副本也与方案不一致。
    [throttles] 工具从 Broker 和主题上移除迁移的限流设置。
    [move] 正在迁移的分区：它现在和将来的副本、正在添加的副本，以及将被移除的副本。
    [created] 控制器已记录这个主题。Broker 从元数据日志中得知。
    [metric-names] 在指标名称中，这两个字符都会变成下划线。
    [retry] 一个批次被重发。应用不会得到通知。
    [send-failed] 一条记录彻底失败，工具继续运行。这条记录仍可能已存储。
    [unknown-broker] 没有存活的 Broker 使用这个 ID，所以工具没有发送请求。
    [no-directory-moves] 这些副本都没有在 Broker 的日志目录之间迁移，因此没有这类迁移可以取消。
    [error] 工具或控制器拒绝了请求，或请求超时。
   *[other] { "" }
}
