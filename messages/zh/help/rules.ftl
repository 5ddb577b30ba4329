# en: 729e8657
rule-old-session-ends-first = 旧会话可能还存活时，重启的 Broker 不能注册。
# en: d37328f5
without-old-session-ends-first = 没有它，也没有 new-incarnation-leaves-isr 时，重启的 Leader 会在同一个 epoch 中继续。

# en: 5f8fe983
rule-new-incarnation-leaves-isr = 重新注册的 Broker 会失去在各 ISR 中的位置和 Leader 身份。
# en: a5060378
without-new-incarnation-leaves-isr = 没有它，重启后丢了记录的 Leader 会在同一个 epoch 的相同偏移量上写入不同的记录。

# en: df360c22
rule-unclean-shutdown-leaves-elr = 非正常关闭后，Broker 被移出 ELR，退出 ISR 时也不会加入 ELR。
# en: d60892d0
without-unclean-shutdown-leaves-elr = 没有它，丢了记录的副本会被当作完整的副本当选。

# en: e4b6d112
rule-full-isr-empties-elr = ISR 达到 min.insync.replicas 个成员后，ELR 被清空。
# en: 00ac211e
without-full-isr-empties-elr = 没有它，缺少后来已提交记录的副本会当选。

# en: b943d4a5
rule-last-known-leader-is-active = 最后已知 Leader 必须处于活跃状态才能当选。
# en: cc7f0d4a
without-last-known-leader-is-active = 没有它，被隔离的 Broker 会成为 Leader。

# en: 563d016a
rule-unclean-election-needs-consent = ISR 和 ELR 之外的副本，只有主题允许时才能成为 Leader。
# en: 7167b472
without-unclean-election-needs-consent = 没有它，即使没有人要求，已提交记录也会丢失。

# en: 52b1fd73
rule-isr-members-are-active = 被隔离或正在关闭的 Broker 不能加入 ISR。
# en: 31ad24e7
without-isr-members-are-active = 没有它，控制器认为已不在的 Broker 会拖住高水位，或成为 Leader。

# en: 2fc33bce
rule-isr-members-are-current = 被提议加入 ISR 的 Broker 必须带有已注册的 Broker epoch。
# en: ea20e68d
without-isr-members-are-current = 没有它，重启后丢了记录的 Broker 会凭旧日志加入。

# en: 52488941
rule-truncation-by-epoch = Follower 只在 Leader 的 epoch 表明日志分叉的位置截断日志。
# en: fd4180ac
without-truncation-by-epoch = 没有它，Follower 会截断到自己的高水位，已确认的记录会丢失。

# en: c48f59eb
rule-divergence-names-epoch = Leader 不认识 Follower 的最后一个 epoch 时，会给出它之前的那个。
# en: 935f2339
without-divergence-names-epoch = 没有它，连续两次选举后日志会一直分叉。

# en: 49197bfe
rule-fetch-fenced-by-leader-epoch = Leader epoch 与 Leader 不同的拉取会被拒绝。
# en: 22a46eed
without-fetch-fenced-by-leader-epoch = 没有它，也没有 records-of-known-epochs 时，不知道已有选举的 Follower 会被它不认识的 Leader 计入，随后为跟随过去的 Leader 而截断已提交记录。

# en: 2c9e8cc5
rule-joins-from-epoch-start = Follower 到达 Leader 的 epoch 起点后才能加入 ISR。
# en: eb610be4
without-joins-from-epoch-start = 没有它，缺少已提交记录的 Follower 会加入，因为新 Leader 的高水位偏低。

# en: 86eaa5ee
rule-joins-from-high-watermark = Follower 到达高水位后才能加入 ISR。
# en: a2bbc374
without-joins-from-high-watermark = 没有它，缺少已提交记录的 Follower 会加入。

# en: 94bc53a7
rule-unknown-follower-holds-high-watermark = 还没有向 Leader 拉取过的 Follower 会拖住高水位。
# en: a7e1b1a2
without-unknown-follower-holds-high-watermark = 没有它，新 Leader 会提交 ISR 并不拥有的记录。

# en: e6b40840
rule-leaving-member-holds-high-watermark = 即将退出 ISR 的成员会拖住高水位，直到控制器同意。
# en: 6527fb6d
without-leaving-member-holds-high-watermark = 没有它，记录提交时，某个仍可能当选的成员并没有这条记录。

# en: fd959cfa
rule-joining-member-holds-high-watermark = 即将加入 ISR 的 Follower 立即开始拖住高水位。
# en: d135d7bd
without-joining-member-holds-high-watermark = 没有它，记录提交时，某个在控制器同意后即可当选的成员并没有这条记录。

# en: 5cd6bb43
rule-fetch-from-current-incarnation = Broker epoch 过时的拉取会被拒绝。
# en: b9e17d76
without-fetch-from-current-incarnation = 没有它，已结束进程的位置会算到重启后的进程头上。

# en: 4156a5fa
rule-proposes-current-incarnation = Follower 用已注册的 Broker epoch 拉取过，Leader 才会提议它。
# en: fd19f5f9
without-proposes-current-incarnation = 没有它，重启过的 Broker 会凭旧日志被提议。

# en: c7a3bc89
rule-new-epoch-restarts-fetching = 即使 Leader 没变，Follower 也在每个新的 Leader epoch 重新开始拉取。
# en: 3ca2696d
without-new-epoch-restarts-fetching = 没有它，Follower 的拉取会永远被拒绝。

# en: e3235d28
rule-answer-is-for-present-offset = Follower 忽略不针对其当前拉取偏移量的响应。
# en: 9d219564
without-answer-is-for-present-offset = 没有它，也没有 answer-is-for-present-epoch 时，记录会被追加到错误的位置。

# en: 71f91665
rule-answer-is-for-present-epoch = Follower 忽略不属于其当前 Leader epoch 的响应。
# en: 09374557
without-answer-is-for-present-epoch = 没有它，前任 Leader 迟到的响应会截断已提交记录，或追加已作废的记录。

# en: 5f6f3161
rule-records-of-known-epochs = Follower 不追加 Leader epoch 比它所知更新的记录。
# en: 2ca26c46
without-records-of-known-epochs = 没有它，也没有 fetch-fenced-by-leader-epoch 时，还不知道新 Leader 的 Follower 会从它复制，并被它计入。

# en: 45ab6ff1
rule-min-isr-holds-high-watermark = ISR 成员少于 min.insync.replicas 时，高水位不前进。
# en: 30edf131
without-min-isr-holds-high-watermark = 没有它，记录会在少于要求数量的副本上提交。

# en: 13aa3edc
rule-truncation-forgets-empty-epochs = 即使没有删除任何记录，截断也会删除始于日志末端的 epoch。
# en: 77ac9a73
without-truncation-forgets-empty-epochs = 没有它，Follower 会一再被告知日志分叉。

# en: a19e3e44
rule-refused-proposal-stays-pending = 因分区 epoch 过旧而被拒绝的提议保持待定，直到新元数据到来。
# en: 7f13b07a
without-refused-proposal-stays-pending = 没有它，Leader 会相信一个控制器从未有过的 ISR。

# en: a25ab76d
rule-duplicates-are-recognised = Leader 用原来的偏移量确认重复的批次，不再写入。
# en: 0f14e124
without-duplicates-are-recognised = 没有它，响应丢失的批次会写入两次。

# en: 347c5178
rule-sequences-have-no-gaps = Leader 只按序列号的顺序接收生产者的批次。
# en: 1cf4eb48
without-sequences-have-no-gaps = 没有它，重试的批次会排到比它晚发的批次后面。

# en: bb28188c
rule-consumers-read-committed = 消费者读到高水位为止。
# en: 4d9f0c94
without-consumers-read-committed = 没有它，消费者会读到仍可能丢失的记录。

# en: 71204799
rule-one-vote-per-epoch = 控制器在一个 epoch 中只投票给一个候选者。
# en: d7d56c47
without-one-vote-per-epoch = 没有它，两个控制器会赢得同一个 epoch。

# en: 6815d75e
rule-vote-needs-current-log = 控制器只投票给元数据日志至少与自己一样新的候选者。
# en: 103f0b26
without-vote-needs-current-log = 没有它，缺少已提交记录的控制器会当选。

# en: 64153b3a
rule-commit-needs-majority = 多数投票者拥有一条元数据记录后，它才提交。
# en: e12fa5ef
without-commit-needs-majority = 没有它，失联的 Leader 会提交继任者永远见不到的记录。

# en: 409a57aa
rule-only-committed-is-applied = Broker 和备用控制器只应用已提交的元数据记录。
# en: d9d8b87a
without-only-committed-is-applied = 没有它，Broker 会按下一任活跃控制器从未做过的决定行事。

# en: 6545ad16
rule-read-committed-stops-at-open = read_committed 消费者读到第一个未结束的事务为止。
# en: 26f0a0dd
without-read-committed-stops-at-open = 没有它，消费者会得到仍可能被中止的记录。

# en: 52593d5e
rule-fetch-names-aborted = read_committed 拉取的响应会列出这些记录中已中止的事务。
# en: b55cd148
without-fetch-names-aborted = 没有它，消费者无法略过已中止的记录。

# en: 8b2abed7
rule-coordinator-fences-old-epochs = 只有 transactional.id 的最新 epoch 才能结束事务。
# en: c692586f
without-coordinator-fences-old-epochs = 没有它，已被取代的生产者会提交继任者的记录，还以为是自己的。

# en: 229ce207
rule-transaction-state-is-replicated-first = 高水位越过一项变更的记录后，事务协调器才据此行事。
# en: c0d3a836
without-transaction-state-is-replicated-first = 没有它，下一任协调器会忘记分区和决定。

# en: 29562613
rule-new-coordinator-resends-markers = 新协调器为每个已决定但未完成的事务发送标记。
# en: 0c9c0a2f
without-new-coordinator-resends-markers = 没有它，错过标记的分区会让事务一直不结束。

# en: 86a93f02
rule-leader-asks-transaction-coordinator = 事务首次写入某分区之前，Leader 会询问协调器。
# en: 2d0ca4e6
without-leader-asks-transaction-coordinator = 没有它，一条记录会开启一个没有协调器来结束的事务。

# en: 58ec86b8
rule-commit-waits-for-high-watermark = __consumer_offsets 的高水位越过一次提交后，消费组协调器才响应它。
# en: 2a51a0a8
without-commit-waits-for-high-watermark = 没有它，已确认的偏移量会随协调器丢失，记录会被重读。

# en: b2efc3d5
rule-coordinator-loads-whole-log = 新的消费组协调器把日志读到末端，不止于自己的高水位。
# en: a867e66a
without-coordinator-loads-whole-log = 没有它，最后几次已确认的提交会被遗忘，因为新 Leader 的高水位滞后。

# en: 8d733e74
rule-revocation-comes-first = 原持有者放弃分区或被移除后，成员才能得到该分区。
# en: 9e1cf91e
without-revocation-comes-first = 没有它，消费组的两个成员会读同一个分区。
