# en: 8004dfd3
acknowledged = 已确认
# en: 6dd410c3
refused = 失败
# en: 603749bb
consumer-read = 记录已读取
# en: 32143b8a
connection-lost = 连接断开
# en: 95da4cb2
acted = 操作
# en: 88e71423
finding = 规则被违反
# en: 35497b8b
appended = 已追加
# en: 78d8fb42
pulled = 记录已复制
# en: ed3e2565
replica-deleted = 副本已删除
# en: 8c9e1cb3
log-removed = 日志目录已移除
# en: f2c6f2f9
log-start-moved = 旧记录已删除
# en: 5e921b13
log-start-restored = 已删记录重现
# en: 6bb54cb4
truncated = 日志已截断
# en: 17d01f77
high-watermark-moved = 高水位移动
# en: 183630d0
high-watermark-learnt = Follower 高水位移动
# en: ca7f29b7
role-changed = 角色变更
# en: 6b253c60
fetched = Follower 位置更新
# en: 4cbf4f1c
isr-proposed = 提议 ISR
# en: d28b2a3e
proposal-refused = ISR 提议被拒绝
# en: bb297819
produce-sent = 记录已发送
# en: 8c2e3c0f
produce-refused = 生产请求被拒绝
# en: 116627fb
duplicate-recognised = 识别出重复
# en: 29784387
fetch-refused = 拉取被拒绝
# en: b00979f9
fetch-answered = 拉取已响应
# en: 96c4d65a
isr-changed = ISR 变更
# en: 20739c92
elr-changed = ELR 变更
# en: e085c921
leader-changed = Leader 变更
# en: e2d9636e
replicas-changed = 副本变更
# en: 495576ff
broker-registered = Broker 已注册
# en: cad47536
broker-fenced = Broker 被隔离
# en: a3c6269c
broker-unfenced = Broker 解除隔离
# en: a36c0028
broker-unregistered = Broker 已注销
# en: 76a4fd2a
process = 进程启动或结束
# en: c4dbaec2
partitions-added = 分区已增加
# en: 5bdca5af
topic-created = 主题已创建
# en: cf379783
topic-deleted = 主题已删除
# en: 91ef9cd2
config-changed = 配置变更
# en: 0e9716e0
quorum-role-changed = 仲裁组角色变更
# en: 5cb0cfa1
vote-answered = 投票已答复
# en: 8d280945
controller-activated = 控制器变为活跃
# en: d0502bfc
metadata-appended = 元数据已追加
# en: 4e50e6f0
metadata-committed = 元数据已提交
# en: 7037e181
metadata-truncated = 元数据日志已截断
# en: 714d8e48
voters-changed = 投票者变更
# en: ff3765be
controller-found = 找到控制器
# en: f0181bcf
not-controller = 不是活跃控制器
# en: fcdf0161
raft-halted = 进程已终止
# en: ec8477ab
producer-epoch-bumped = 生产者 epoch 提升
# en: fca27532
position-jumped = 消费位置跳变
# en: 5c8a86d5
consumer-saved = 位置已保存
# en: 2761f4b5
group-coordinator = 新的消费组协调器
# en: 21c22251
rebalance = 重平衡
# en: 5d3a24ef
member-starts = 取得已提交偏移量
# en: 3dedf1c7
offset-committed = 偏移量已提交
# en: c4281a58
member-failed = 提交或 poll 失败
# en: 3ea790e2
transaction-failed = 事务调用失败
# en: 5b6b8ddb
transaction = 事务
# en: cff1acd4
disk-full = 磁盘已满
# en: b0c836dd
directory-failed = 日志目录故障
# en: 40d4dcb3
directory-changed = 副本迁到另一块磁盘
# en: cab912ef
compaction = 日志已压实
# en: 02d345d0
missed-in-gap = 错过墓碑或标记
# en: c42b9f37
topic-auto-created = 主题被自动创建
# en: e4509013
log-recovery = 日志恢复
# en: 57f36b06
retention = 日志段被删除
# en: b76a4d93
follower-restarted = Follower 从日志起点重来
# en: ee8ee201
throttle-changed = 限流变更
# en: bcf74bb5
auto-creation-refused = 自动创建被拒绝
