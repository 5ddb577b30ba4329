# en: 9376b63a
metric-meaning = { $name ->
    [UnderReplicatedPartitions] Leader 在此处、且有副本不在 ISR 中的分区数。一切正常时为 0。
    [UnderMinIsrPartitionCount] Leader 在此处、且 ISR 低于 min.insync.replicas 的分区数：acks=all 的生产请求被拒绝。
    [AtMinIsrPartitionCount] Leader 在此处、且 ISR 恰好等于 min.insync.replicas 的分区数：再少一个，acks=all 就会停止。
    [LeaderCount] Leader 在此处的分区数。
    [PartitionCount] 此处的副本数，包括 Leader 和 Follower。
    [ReassigningPartitions] Leader 在此处、且正在添加或移除副本的分区数。
    [IsrShrinksPerSec] 此处的 Leader 把成员移出 ISR 的次数。
    [IsrExpandsPerSec] 此处的 Leader 让副本重回 ISR 的次数。
    [FailedIsrUpdatesPerSec] 被控制器拒绝或未能发出的 ISR 变更次数。
    [ProducerIdCount] 此处记着其序列号的生产者 ID 数。
    [MaxLag] 这个 Broker 上的 Follower 在上一次拉取时的最大滞后，以记录数计。
    [FailedPartitionsCount] 此处的 Follower 因出错而放弃拉取的分区数。
    [OfflinePartitionsCount] 没有 Leader 的分区数。它们既不能写，也不能读。
    [PreferredReplicaImbalanceCount] Leader 不是分配列表中第一个副本的分区数。
    [ActiveBrokerCount] 已注册且未被隔离的 Broker 数。
    [FencedBrokerCount] 已注册但被隔离的 Broker 数：它们不担任 Leader，也不加入 ISR。
    [ActiveControllerCount] 活跃控制器上为 1，其他控制器上为 0。总和为 0 表示没有活跃控制器。
    [GlobalTopicCount] 集群的主题数。
    [GlobalPartitionCount] 集群的分区数。
    [UncleanLeaderElectionsPerSec] 从 ISR 和 ELR 之外选出 Leader 的次数：已提交记录可能丢失。分区恢复之前的第二次不计入。
    [ElectionFromEligibleLeaderReplicasPerSec] 因 ISR 中无人可当选而从 ELR 选出 Leader 的次数。
    [BrokerState] 1 启动中，2 正在恢复日志或等待解除隔离，3 运行中，6 受控关闭中，7 关闭中。
    [byte-rate] { $variant ->
        [LeaderReplication] 配额窗口内，被限流副本每秒发给 Follower 的字节数。
       *[FollowerReplication] 配额窗口内，被限流副本每秒从 Leader 拉取的字节数。
    }
    [PurgatorySize] { $variant ->
        [Produce] 挂起在此处、等待 ISR 得到其记录的生产请求数，每个请求按分区各计一次。
       *[Fetch] 挂起在此处、等待记录到来的拉取请求数，每个请求按分区各计一次。
    }
    [ExpiresPerSec] { $variant ->
        [follower] 没等到记录就超时的 Follower 拉取次数。空闲时属正常现象。
        [consumer] 没等到记录就超时的消费者拉取次数。空闲时属正常现象。
       *[DelayedProduceMetrics] ISR 得到记录之前就超时的生产请求数，按分区各计一次。
    }
   *[other] { "" }
}
