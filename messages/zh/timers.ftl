# en: 5bf04801
timer-due = { $kind ->
    [message] { DURATION($due_in) } 后，{ timer-owner } 收到消息
   *[other] { DURATION($due_in) } 后，{ timer-owner }：{ timer-name }
}
# en: 9868897d
timer-owner = { $partition ->
    [none] { NODE($node) }
   *[other] { NODE($node) }（{ $partition }）
}
# en: 14f42e00
timer-name = { $kind ->
    [broker-heartbeat] 心跳
    [initial-registration] initial.broker.registration.timeout.ms 到期
    [controlled-shutdown] 受控关闭到期
    [log-deletion] 移除已删除的日志
    [log-retention] 保留策略检查
    [segment-deletion] 移除已删除的日志段
    [log-recovery] 日志恢复结束
    [log-cleaner] 清理器运行
    [directory-failure] 日志目录故障
    [directory-failure-timeout] 报告目录故障超时
    [directory-move] 日志目录间的迁移
    [topic-creation-retry] 重试创建主题
    [transfer] 传输结束
    [isr-expiration] 检查 ISR
    [delayed-produce] 挂起的生产请求超时
    [delayed-delete-records] 挂起的 DeleteRecords 超时
    [delayed-fetch] 挂起的拉取结束
    [alter-partition-retry] 重试 AlterPartition
    [fetch-backoff] replica.fetch.backoff.ms 到期
    [fetch-timeout] 检查超时的拉取
    [high-watermark-checkpoint] 写高水位检查点
    [recovery-point-checkpoint] 写恢复点检查点
    [request-timeout] 检查超时的请求
    [metadata-fetch-retry] 拉取元数据日志
    [fence-stale-broker] 检查 Broker 会话
    [preferred-leader-check] 首选 Leader 检查
    [unclean-election-check] Unclean 选举检查
    [delayed-metadata-fetch] 挂起的元数据拉取结束
    [linger] linger.ms 到期
    [retry-backoff] 重试
    [delivery-timeout] delivery.timeout.ms 到期
    [metadata-refresh] 请求元数据
    [metadata-max-age] 刷新旧的元数据
    [reconnect] 重新连接
    [quorum-timeout] 仲裁组超时
    [begin-quorum-epoch] BeginQuorumEpoch
    [metadata-write] 写入元数据日志
    [quorum-shutdown] 控制器关闭到期
    [max-block] max.block.ms 到期
    [coordinator-load] 协调器加载
    [coordinator-write] 协调器写入超时
    [group-deadline] 消费组超时
    [group-poll] 成员的心跳或提交
    [producer-id-retry] 申请生产者 ID
    [txn-timeout-check] 检查超时的事务
    [txn-retry] 事务中的重试
    [txn-max-block] 事务调用到期
    [producer-id-expiration] 生产者 ID 过期
    [log-start-checkpoint] 写日志起始偏移量检查点
    [directory-assignment] 报告新磁盘
    [leader-scan] 检查无法连接的 Leader
    [rebootstrap] 检查迟迟未到的元数据
    [admin-retry] 重试管理调用
    [feed] 下一条记录
    [late] 延后的调用
   *[other] { $kind }
}
# en: 1415a4c9
timer-effect = { $kind ->
    [broker-heartbeat] Broker 每隔 broker.heartbeat.interval.ms 发送一次。
    [initial-registration] 届时还没有注册的 Broker 会退出。
    [controlled-shutdown] Broker 不经控制器允许就停止。
    [log-deletion] 它的目录在重命名的 log.segment.delete.delay.ms 之后被移除。
    [log-retention] 超出 retention.bytes 或 retention.ms 的日志段被删除：log.retention.check.interval.ms。
    [segment-deletion] 它们的空间在删除的 log.segment.delete.delay.ms 之后释放。
    [log-recovery] Broker 扫描完日志，请求解除隔离。
    [log-cleaner] Broker 压实新记录足够多的日志：log.cleaner.backoff.ms。
    [directory-failure] 一次写入失败了，所以 Broker 将其目录下线。
    [directory-failure-timeout] 如果届时控制器仍未响应，Broker 就会关闭：log.dir.failure.timeout.ms。
    [directory-move] Broker 把副本的下一部分复制到新目录。
    [topic-creation-retry] Broker 再次请求控制器创建主题。
    [transfer] 按当前速率，记录的最后一个字节传输完毕。
    [isr-expiration] 滞后超过 replica.lag.time.max.ms 的成员会被提议移除。
    [delayed-produce] 届时还没有复制完成的，返回 REQUEST_TIMED_OUT。
    [delayed-delete-records] 如果仍有存活副本的日志起点低于该偏移量，就返回 REQUEST_TIMED_OUT。
    [delayed-fetch] 有多少就返回多少。
    [alter-partition-retry] Leader 再次提议它的 ISR。
    [fetch-backoff] Follower 再次拉取该分区。
    [fetch-timeout] 没有响应的拉取在 request.timeout.ms 之后失败。
    [high-watermark-checkpoint] 把它们写入磁盘：replica.high.watermark.checkpoint.interval.ms。
    [recovery-point-checkpoint] 把它们写入磁盘：log.flush.offset.checkpoint.interval.ms。
    [request-timeout] 没有响应的请求即告失败，其连接被关闭。
    [metadata-fetch-retry] 连接断开后再次尝试。
    [fence-stale-broker] 超过 broker.session.timeout.ms 没有心跳的 Broker 会被隔离。
    [preferred-leader-check] Leader 身份回到首选副本：leader.imbalance.check.interval.seconds。
    [unclean-election-check] 只要 unclean.leader.election.enable 允许，没有 Leader 的分区就会得到一个。
    [delayed-metadata-fetch] 有多少就返回多少。
    [linger] 批次被发出。
    [retry-backoff] 重发该分区的第一个批次：retry.backoff.ms。
    [delivery-timeout] 届时还没有确认的记录即告失败。
    [metadata-refresh] 客户端在 retry.backoff.ms 之后再次请求。
    [metadata-max-age] metadata.max.age.ms 已过。
    [reconnect] 再次尝试连接：reconnect.backoff.ms。
    [quorum-timeout] 没有 Leader 的投票者请求投票；没有多数派的 Leader 卸任。
    [begin-quorum-epoch] Leader 向不来拉取的投票者宣告自己。
    [metadata-write] Leader 写入收集到的记录，或一条 NoOp 记录。
    [quorum-shutdown] 即使还没有选出继任者，控制器也会退出。
    [max-block] 仍在等待元数据的 send() 即告失败。
    [coordinator-load] 新 Leader 读完日志，开始服务客户端。
    [coordinator-write] 客户端得到错误。记录留在日志里。
    [group-deadline] 协调器结束到期的会话或重平衡。
    [group-poll] 消费者联系消费组的协调器。
    [producer-id-retry] 生产者在 retry.backoff.ms 之后再次申请。
    [txn-timeout-check] 协调器中止超过各自 transaction.timeout.ms 的事务。
    [txn-retry] 重发给协调器的请求，或重发事务标记。
    [txn-max-block] 它在 max.block.ms 之后抛出 TimeoutException。
    [producer-id-expiration] 超过 producer.id.expiration.ms 没有写入的生产者被移除：producer.id.expiration.check.interval.ms。
    [log-start-checkpoint] 把它们写入磁盘：log.flush.start.offset.checkpoint.interval.ms。
    [directory-assignment] Broker 告诉控制器它重建了哪些副本，除非控制器已经知道。
    [leader-scan] 如果 Leader 仍未接受连接，librdkafka 就请求元数据。
    [rebootstrap] 客户端会从引导 Broker 重新开始：metadata.recovery.rebootstrap.trigger.ms。
    [admin-retry] 持续重发，直到 default.api.timeout.ms 结束。
    [feed] 应用把它交给生产者。
    [message] 消息到达。
    [late] 调用发生在进程暂停期间，现在才处理。
   *[other] { "" }
}
