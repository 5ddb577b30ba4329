# en: 13cd805e
the_life_of_a_batch =
    分区的 Leader 把它追加到日志，Follower 再从那里拉取。所有同步副本都有了它，它就已提交：acks=all 的生产者收到确认，消费者也可以读取它。
# en: 0edd4d2a
acks_0_1_and_all_wait_for_different_things =
    acks=0 什么都不等，acks=1 等 Leader 追加，acks=all 等所有同步副本。默认情况下，三者都不等磁盘。
# en: b6367288
high_watermark_waits_for_the_slowest_in_sync_replica =
    当高水位越过它时，也就是 ISR（同步副本）中的每个成员都有它时。多数派还不够，所以 ISR 中最慢的成员决定了速度。
# en: b5a6cc43
followers_learn_the_high_watermark_one_fetch_later =
    Leader 对拉取请求的响应带有它的高水位。因此 Follower 得知提交的时间，至少比 Leader 晚一次拉取。
# en: 794e111f
one_broker_leads_and_follows =
    没有哪个 Broker 领导整个集群：每个分区都有自己的 Leader。同一个 Broker 在一些分区是 Leader，在另一些分区是 Follower。
# en: 75e0711e
writes_do_not_pass_through_the_controller =
    它保管元数据：每个分区由谁领导，ISR 中有谁。记录从不经过它，所以在需要变更 Leader 或 ISR 之前，没有它写入也能继续。
# en: a5f2d182
produce_to_a_follower_finds_the_leader =
    不能，只有 Leader 接收记录。其他副本会返回 NOT_LEADER_OR_FOLLOWER 并指明 Leader，Java 生产者随后向它重试。
# en: eb1a3646
replication_factor_one =
    除非你能接受 Broker 宕机期间分区不可用、磁盘损坏时记录全部丢失。只有一个副本时，连 acks=all 也不等别人，Kafka 也不会自行创建新副本。
# en: 6e88ebb2
more_copies_survive_more_and_cost_more =
    在 min.insync.replicas=2 时，三个副本在一次故障后仍可写入，五个副本能承受更多。每多一个副本，数据就多过一次网络、多占一份磁盘。
# en: e47596fe
a_rare_race_loses_a_record_with_acks_all =
    会，但只发生在一种罕见的竞态中：需要消息延迟、一次首选 Leader 选举和两次崩溃。Leader 同时得知两次选举时，仍相信 Follower 此前报告的位置，于是确认了一条该 Follower 已经截断的记录。acks=all 仍然是正确的选择。
# en: ddab0c33
acks_1_record_is_lost_when_its_leader_dies =
    不安全：Leader 在只有自己持有记录时就发出确认。如果它在 Follower 拉取之前崩溃，记录就会丢失，而生产者永远不会知道。
# en: 993d638f
acks_0_producer_never_knows =
    生产者得不到响应，所以被拒绝或从未到达的记录也算已发送。即使是计划内的 Leader 切换也可能丢失记录，而生产者和消费者都看不到缺口。
# en: 79fd17b9
unclean_election_loses_committed_records =
    代价是新 Leader 缺少的所有已提交记录，即使它们已用 acks=all 确认。换来的是分区立即恢复；unclean.leader.election.enable 默认为 false，Kafka 会等待一个完整的副本。
# en: 0bf60f7e
power_loss_of_the_last_replica =
    不是：acks=all 承诺的是同步副本上都有副本，而它们可能都只在内存里。断电的 Broker 可能丢失已确认的记录，所以 Kafka 优先选择确知完整的副本。
# en: 8bbb3e75
old_leader_truncates_its_divergent_tail =
    它有一些新 Leader 没有的记录，通常是因为它曾是 Leader，而没人复制过这些记录。它借助 Leader epoch 找到两份日志的分叉点，在那里截断，再拉取其余部分。
# en: 8c53d55c
isolated_leader_is_a_zombie_until_it_learns =
    两个 Broker 可能都以为自己是 Leader，但只有一个能提交记录。被切断的那个仍会确认 acks=1 的写入，这些记录在它得知新 epoch 后丢失；发给它的 acks=all 写入则会超时。
# en: 0ca4c0dd
response_lost_record_kept =
    记录已经存下，但响应丢了，于是它被再次发送。开启 enable.idempotence（默认）后，Leader 能识别生产者自己的重试，但识别不了应用的第二次 send()。
# en: 4a22b0b7
a_retry_after_a_lost_answer_is_recognised =
    生产者给记录编号，Leader 记住每个生产者最近五个批次的编号。重试会得到原来的偏移量而不会再次写入，即使换了 Leader 也是如此。
# en: 5fe4da2a
a_batch_given_up_ends_the_epoch_of_its_producer =
    出现 TimeoutException 后你无法知道：即使 delivery.timeout.ms 已到，记录也可能已经存下。应用若再发一次，那就是一条新记录，幂等不会去除它。
# en: c500c541
two_producers_one_order =
    由每个分区的 Leader 决定：记录按到达它的顺序排列，与谁先发送无关。分区之间没有顺序。
# en: 509de609
five_in_flight_stay_in_order_after_the_first_failed =
    使用幂等生产者（默认）时不会。一个批次失败后，Leader 会用 OUT_OF_ORDER_SEQUENCE_NUMBER 拒绝其后的批次，生产者再按顺序全部重发。
# en: c919d0fa
a_gap_in_the_sequence_is_refused =
    指批次的序列号不是 Leader 期望从该生产者收到的下一个。Leader 不写入任何内容并返回 OUT_OF_ORDER_SEQUENCE_NUMBER，因为缺少的批次可能还会到来。
# en: 14802d04
a_follower_that_cannot_fetch_leaves_the_isr_after_its_lag_time =
    要么是某个 Broker 停止或失去了会话，要么像这里一样，某个 Follower 在 replica.lag.time.max.ms 内一直没追上。Leader 会在 30 到 45 秒后将它移出，在此之前高水位一直等它。
# en: e138effe
a_follower_that_caught_up_joins_the_isr_again =
    它不断拉取，直到请求的偏移量达到或超过高水位，并且处在 Leader 的当前 epoch 内。随后 Leader 提议让它加入 ISR，由控制器写入这一变更。
# en: 992c35f8
a_slow_disk_makes_a_follower_lag =
    acks=all 和最慢的同步副本一样慢，所以一个磁盘慢的 Follower 会拖慢每次写入。只要它能在 replica.lag.time.max.ms 内追上，就会留在 ISR 中。
# en: 00cc2b27
a_paused_follower_is_fenced_first =
    暂停的 Follower 既不拉取也不发心跳，所以 acks=all 的写入都在等它。经过 broker.session.timeout.ms（9 秒）后，控制器将它隔离并移出 ISR，写入随即继续。
# en: 555a1e83
slow_follower_cannot_become_leader =
    只有当它仍在 ISR 中，或因持有全部已提交记录而有资格当选时才行。否则它会被跳过，默认情况下 Kafka 宁可让分区离线也不选它。
# en: 027cc663
min_isr_refuses_before_the_append =
    分区的同步副本少于 min.insync.replicas，所以 Leader 拒绝 acks=all 的写入。什么都没有写入，等足够多的 Follower 回到 ISR 后，重试就会成功。
# en: 716328df
appended_then_stuck_below_min_isr =
    Leader 在 ISR 还足够大时追加了记录，随后却没能等到 Follower。REQUEST_TIMED_OUT 不会从日志中删除任何内容，所以有 Follower 回来后，这条记录就被提交了。
# en: 2ace1ab7
before_3_7_an_error_came_after_the_append =
    能，如果错误是 NOT_ENOUGH_REPLICAS_AFTER_APPEND：记录已经在日志里了。在 Kafka 3.6 及以前，独自留在 ISR 中的 Leader 会提交它，于是消费者读到了生产者以为失败的记录。
# en: 4155954b
min_isr_equal_to_replication_factor_stops_writes_at_one_failure =
    只有三个副本时它没有余量：一次重启就会让所有 acks=all 写入停止。用 min.insync.replicas=2 写入可以继续，已确认的记录仍能承受失去一个 Broker。
# en: aa60c76c
consumer_lag_is_not_replication_lag =
    消费滞后是消费者到高水位的距离，复制滞后是 Follower 到 Leader 日志末端的距离。卡住的 Follower 会拖住高水位，所以故障期间消费滞后可能为 0。
# en: a2ac1e6a
committed_record_is_not_committed_offset =
    不是。每个同步副本都有了某条记录、且高水位越过它之后，这条记录才算已提交。已提交的偏移量是消费组保存的位置，所以消费者重启后会从那里起把记录再读一遍。
# en: 3b49c968
a_group_reads_again_what_it_could_not_commit =
    接手分区的成员从消费组最后提交的偏移量开始读。提交写入 __consumer_offsets，可能在读取照常进行时悄悄失败，于是此后读过的内容会再来一遍。
# en: 21fd5d16
a_new_leader_does_not_rebalance_a_group =
    不会：分配给成员的是分区而不是 Broker，它会从新 Leader 的同一偏移量继续读。只有成员、订阅或分区发生变化时，消费组才会重平衡。
# en: 1d22d1cc
one_copy_of_the_offsets_topic_stops_a_group =
    如果 __consumer_offsets 只有一个副本，消费组的协调器会随那个 Broker 一起宕机，成员会收到 COORDINATOR_NOT_AVAILABLE。offsets.topic.replication.factor 只在创建主题时生效，所以要通过重分配来增加副本。
# en: d271f197
an_offset_out_of_range_is_reset =
    通常是保留策略已经删除了该偏移量处的记录，因为它不等消费者。收到 OFFSET_OUT_OF_RANGE 后，由 auto.offset.reset 决定从哪里继续读，而它的默认值连仍然存在的记录也会跳过。
# en: b51a50ef
a_consumer_reads_from_the_follower_in_its_rack =
    可以，只要消费者设置了 client.rack、Broker 设置了 replica.selector.class，就能从同机架的副本读取。Follower 只提供低于自己高水位的记录，所以记录会稍晚到达。
# en: b373f4bb
read_committed_stops_at_the_last_stable_offset =
    设置 isolation.level=read_committed 后，它会停在最后稳定偏移量，即最早的未结束事务开始之处。其后的一切都要等该事务的标记复制完成。
# en: 061bcc63
a_commit_marker_leaves_a_lag_of_1 =
    每个事务都以一个标记结束，它占用一个偏移量，却从不交给应用。提交“最后一条记录的偏移量加 1”的应用总是落后 1；提交消费者位置的应用滞后为 0。
# en: ba0b1d6a
an_abandoned_transaction_blocks_read_committed =
    某个生产者在事务未结束时崩溃了，分区中其后的所有记录，无论是谁写的，都得排在它后面等。协调器会在 transaction.timeout.ms（默认 60 秒）之后中止它。
# en: 0f83e217
a_lost_marker_leaves_a_hanging_transaction =
    用 kafka-transactions find-hanging 找到它，再用同一工具中止它。超时不会结束它，因为协调器已经处理完毕，而分区丢失了它的标记。
# en: a236a0af
exactly_once_covers_output_and_offsets =
    它涵盖事务写入同一 Kafka 集群的内容：输出记录和消费偏移量要么一起生效，要么都不生效。记录仍可能被处理两次，发邮件或写数据库也会随之发生两次。
# en: af6b7338
controlled_shutdown_moves_leaders_first =
    它先请求控制器，控制器为它的分区指定新 Leader，并把它移出所有 ISR。生产者只需重试一次，不必像崩溃后那样等待会话过期。交接期间以 acks=0 或 acks=1 写入的记录仍可能丢失。
# en: 6b81bc63
rolling_restart_with_no_headroom =
    等到不再有副本不足的分区时。进程在运行还不够：上一个 Broker 回到所有 ISR 之前，再停一个就可能少于 min.insync.replicas，写入随之停止。
# en: 8af6a255
metrics_follow_an_outage =
    UnderReplicatedPartitions 表示有副本不同步，UnderMinIsrPartitionCount 表示 acks=all 被拒绝，OfflinePartitionsCount 表示没有 Leader。三个都要看，因为前两个统计不到没有 Leader 的分区。
# en: 39b7d0f6
preferred_leader_takes_over_again =
    光是回来并不会：它以 Follower 的身份返回。如果它是首选 Leader，即分配列表中的第一个副本，那么等它进入 ISR 后，一次首选选举会让它重新领导。
# en: 76a0a8e3
leadership_drifts_and_is_rebalanced =
    每次重启都会把一个 Broker 的领导权转给别人，而且不会随它一起回来。控制器每五分钟（leader.imbalance.check.interval.seconds）把它们还给首选 Leader。
# en: 63a61966
a_partition_moves_by_adding_before_it_removes =
    重分配先添加新副本，它像普通 Follower 一样复制日志。新副本进入 ISR 之后，旧副本才会被移除。
# en: ae3f2a6d
a_reassignment_changes_the_replication_factor =
    通过重分配，给每个分区一份更长或更短的副本列表。副本因子只是这份列表的长度，所以 kafka-topics --alter 改不了它。
# en: 1f441339
a_new_broker_gets_no_partitions =
    Kafka 只在创建分区时选择 Broker，从不自行迁移副本。在你把分区重分配给它或创建新分区之前，新 Broker 一直是空的。
# en: 9af22b5d
a_broker_is_removed_after_its_replicas_have_moved =
    先把它的副本重分配给其他 Broker，再停止它，最后注销它。只是停止的话，仅会转移领导权，它的每个分区都会少一个副本。
# en: 7980cf96
three_replicas_need_three_registered_brokers =
    一个 Broker 最多持有一个分区的一个副本，所以副本数多于已注册 Broker 数的主题会得到 INVALID_REPLICATION_FACTOR。请增加 Broker 或减少副本数，默认要求 3 个副本的内部主题也一样。
# en: 4682e7ba
a_deleted_topic_does_not_come_back_with_its_broker =
    删除不等任何 Broker，旧记录也不会随它回来。它返回时会凭旧的主题 id 认出那份日志并搁置一旁，即使已有同名的新主题。
# en: 54d991d1
a_reassignment_competes_with_producers =
    重分配会以网络允许的最快速度复制整份日志，acks=all 所等待的拉取只能排在后面。限流让迁移变慢，换回生产者的低延迟。
# en: 9e47a6ef
a_throttled_move_races_the_writes =
    限流也计入新副本必须复制的新记录，所以限额低于写入速率时，它会越落越远。把限额提高到写入速率之上，并在迁移完成后验证以解除限流。
# en: 772aa69f
a_disk_fills_up =
    唯一的磁盘写入失败时，Broker 会终止，它的记录保持完好。其他副本存着同样的记录，很快也会如此，所以要给它们更多空间，并用 retention.bytes 限制日志大小。
# en: ce2c37c6
a_crashed_broker_recovers_its_log =
    崩溃或被强制停止后，Broker 要先重读每个未完全刷盘的日志文件才能恢复服务。正常关闭可以省去这种日志恢复，所以要给关闭留足时间。
# en: ee21513c
a_restarted_pod_opens_its_port =
    没有：重启后的 Broker 远在复制完错过的记录之前就开始接受连接。等到没有副本不足的分区时，再重启下一个 Pod。
# en: 099c9316
one_of_three_zones_fails = 可以，只要每个分区在该可用区之外还有 min.insync.replicas 个副本，并且控制器仍有多数派。设置 broker.rack 后，Kafka 会把新主题分散到各可用区，但它不检查你手动指定的分配，也不迁移已有副本。
# en: a2329c15
two_data_centres_lose_their_link =
    不够：两个机房中必有一个拥有控制器的多数派，它一旦故障，就没人能选出 Leader。在第三个机房放一个控制器，任何一个机房故障都能承受。
# en: 08473bda
longest_log_does_not_win =
    它的会话结束后，控制器把它领导的每个分区交给分配列表中第一个存活的同步副本。日志长短不起作用：已提交的记录得以保留，新 Leader 没有的记录会从其他日志中截掉。
# en: 9ac85547
every_replica_down_then_back =
    曾在 ISR 或 ELR 中的副本，也就是确知持有全部已提交记录的副本。其他副本只能等待，即使那个 Broker 已经启动，分区也仍然离线。
# en: ce8f8b20
all_crashed_then_the_last_known_leader_leads =
    崩溃之后没有哪个副本确知是完整的，所以 Kafka 等待最后已知的 Leader 并选它。它在崩溃中丢失的记录，随后也会从其他副本中截掉。
# en: 0a327a88
the_active_controller_crashes =
    其他控制器在 controller.quorum.fetch.timeout.ms（2 秒）后察觉，并选出一个已有元数据的继任者。期间写入照常进行，因为写入不需要控制器。
# en: b1de970b
an_isolated_controller_steps_down =
    可能有片刻两个控制器都以为自己在领导，但只有拥有多数派的那个能提交。另一个在 3 秒内没有多数派向它拉取时就会退位。
# en: f5824274
brokers_go_on_without_a_majority_of_controllers =
    Broker 按已知的 Leader 和 ISR 继续运行，所以读写正常。但什么都无法变更：此时一个宕机的 Follower 会留在 ISR 中，让所有 acks=all 写入停下。
# en: 7d9e1d78
every_controller_and_broker_restarts =
    首先要有多数派控制器启动并选出活跃控制器。之后 Broker 才能在各自的旧会话过期后注册，分区也才重新有 Leader。
# en: 23808e7a
a_controller_returns_with_a_longer_log =
    不是：epoch 更新的日志获胜，与长短无关。带着从未提交的记录返回的控制器会把它们截掉。
# en: 5c0bd2b8
combined_nodes_lose_two_of_three =
    如果每个节点同时是 Broker 和控制器，就不能。第三个节点也许有全部记录，但三个控制器中的一个不构成多数派，没人能选它。
# en: db5ca816
a_topic_whose_creation_timed_out_exists =
    不一定：超时只表示结果未知，并不撤销任何操作。变更可能留在控制器的日志里，等多数派恢复后生效。
# en: a5355493
without_truncation_by_epoch_a_follower_throws_away_committed_records =
    Follower 得知高水位要晚一次拉取，所以它会截掉已提交的记录，还可能在缺少它们时当选。从 0.11 起，它改为比较 Leader epoch。
# en: fb6a4b23
without_the_epoch_in_the_answer_a_fork_stays_in_the_logs =
    Leader 可能从未有过 Follower 的最后一个 epoch，这时仅凭偏移量看不出日志在哪里分叉。Follower 会截得太少，两份日志将永远不一致。
# en: bdf285a7
without_fencing_by_leader_epoch_a_follower_is_counted_and_then_truncates =
    为了让 Leader 只计入知道它当选的 Follower。消息滞后的 Follower 可能先被计入一次提交，再为了与过去的 Leader 一致而截掉那条记录，然后在缺少它时当选。
# en: 6e9f9821
without_the_epoch_start_test_a_lagging_replica_joins_the_isr =
    新 Leader 的高水位可能落后于前任已提交的位置。只追到这个位置的 Follower，可能在缺少已确认记录的情况下加入 ISR 并当选。
# en: df56109d
without_the_high_watermark_test_a_lagging_replica_joins_the_isr =
    ISR 的任何成员都可能当选，所以每个成员都必须有全部已提交记录。低于高水位就加入的副本可能在缺少它们时成为 Leader，其他副本也会跟着截掉。
# en: a1182f75
without_waiting_for_unknown_followers_a_new_leader_commits_alone =
    在 Follower 拉取之前，它不知道对方的进度。如果不等就提交，某个 ISR 成员可能缺少已确认的记录，却在下一次当选。
# en: 7f7ba4ca
without_the_leaving_member_a_shrink_commits_too_early =
    在控制器同意之前，那个副本仍在 ISR 中，可能当选。届时，没有它参与而提交的记录就会丢失。
# en: d4abe157
without_the_joining_member_an_expansion_commits_too_early =
    控制器可能在 Leader 得知之前就已接纳它，并从那时起可以选它。所以 Leader 从提议它加入的那一刻起就等它。
# en: f38e5125
without_broker_epochs_a_restarted_broker_joins_on_old_merits =
    用来区分重启后的 Broker 和它先前的进程。没有它们，一个迟到的提议可能把期间已丢失日志的 Broker 放进 ISR。
# en: ed60898d
without_a_fresh_start_in_each_epoch_a_follower_is_refused_for_ever =
    每次拉取都带有 Leader epoch，而 Leader 会拒绝旧的 epoch。如果 Follower 因为 Leader 还是同一个 Broker 就沿用旧 epoch，它将再也得不到记录。
# en: 7283c337
without_comparing_offsets_a_late_answer_leaves_a_hole =
    响应还在路上时，Follower 可能已经截断了日志。如果它照样追加那些记录，日志里就会出现空洞。
# en: e2c7f822
without_comparing_epochs_a_late_answer_cuts_committed_records =
    来自较早 epoch 的迟到响应可能碰巧与 Follower 的偏移量吻合。如果它要求截断日志，Follower 就会截掉此后已提交的记录。
# en: 36fb487c
without_the_frozen_high_watermark_a_record_is_committed_on_one_replica =
    低于 min.insync.replicas 时不再提交任何记录，所以此时离开 ISR 的副本仍是完整的，之后可以安全地当选。如果高水位继续前进，选它就会丢失已提交的记录。
# en: fe88b17d
without_unclean_shutdowns_noticed_a_replica_that_lost_records_leads =
    未正常关闭的 Broker 可能丢失了尚未刷盘的记录。Kafka 把它移出 ELR，以免它先于持有这些记录的副本当选。
# en: 964a04d3
without_emptying_the_elr_a_stale_replica_leads =
    同步副本足够后，记录又开始提交，而 ELR 的成员得不到它们。如果它们仍有资格当选，其中之一就可能在缺少这些记录时成为 Leader。
# en: 66b09ef6
without_forgetting_empty_epochs_a_follower_diverges_for_ever =
    当过 Leader 却没写入任何记录的 Broker，有一个下任 Leader 从未有过的 epoch。如果保留它，每次拉取都会被要求截断，它永远无法恢复同步。
# en: da3c66af
without_the_test_of_the_last_known_leader_a_fenced_broker_leads =
    被隔离的 Broker 还没有表明自己已就绪。如果它当选，客户端会被引向一个不响应的 Leader。
# en: 499382c6
without_consent_an_unclean_election_loses_committed_records =
    ISR 之外的副本可能缺少已确认的记录，选它就会丢失这些记录。所以 Kafka 选择等待，除非你通过 unclean.leader.election.enable 接受这一点，或手动发起这种选举。
# en: 31cfbfdf
without_the_end_of_the_old_session_one_epoch_has_two_histories =
    它可能丢失了 Follower 仍持有的记录。在同一个 epoch 里，它会在这些偏移量上写入别的记录，而比较 epoch 永远分辨不出两份日志。
# en: 0a45127a
without_a_pending_proposal_a_leader_believes_in_an_isr_that_never_was =
    控制器从它写下的 ISR 中选举，而不是从 Leader 以为的 ISR 中选。把 INVALID_UPDATE_VERSION 当作同意的 Leader，会在缺少一个仍可能当选的副本时提交。
# en: 3105335f
without_the_high_watermark_for_readers_a_consumer_reads_what_goes_again =
    高水位之上的记录还没到达所有同步副本，Leader 切换可能会替换它们。读了它们的消费者，处理的将是已不存在的记录。
# en: d0c1ab3b
without_recognising_copies_a_lost_answer_makes_two_records =
    响应丢失的生产者会重发同一个批次。Leader 只有靠序列号才能把重试和新批次区分开，从而只存一次。
# en: 8aeec422
without_refusing_gaps_a_retry_comes_after_what_was_sent_after_it =
    缺口意味着较早的批次失败了，可能还会再来。如果 Leader 接收了后面的批次，重试就会排在它之后，顺序在没有任何错误的情况下被改变。
# en: 3476ca38
librdkafka_writes_twice_what_java_writes_once =
    Python 的 confluent-kafka 使用 librdkafka，它的生产者默认不是幂等的，所以故障切换后的重试可能被再次保存。请设置 enable.idempotence=true，这在 Java 中是默认值。此时应用必须处理致命错误，即创建新的生产者：如果 Leader 丢失了它最后已确认的记录（例如在 Unclean 选举之后），librdkafka 会永久停止。
# en: 47a3d2ff
two_clients_put_one_key_into_two_partitions =
    Java 生产者用 murmur2 计算键的哈希，而 Python 的 confluent-kafka 所用的 librdkafka 用 CRC-32。给 librdkafka 设置 partitioner=murmur2_random，两者就会选择同一个分区。
# en: 1cce78cc
kafka_3_9_trusts_the_last_replica_after_a_power_loss =
    在 3.9 中，最后一个同步副本即使因断电丢失了记录也会再次成为 Leader，其他副本随后也会丢弃这些记录。启用 4.x 的 ELR 且 min.insync.replicas 至少为 2 时，当选的会是一个完整的副本。
# en: 0438d309
a_compacted_log_skips_offsets =
    压实会移除每个键的旧记录，其余记录保留原来的偏移量。消费者请求已移除的偏移量时，会得到下一条记录。
# en: 972b5d48
a_deleted_key_comes_back =
    某个副本离开期间，该键的墓碑被写入，又在 delete.retention.ms 之后被移除。这个副本保留着旧值，成为 leader 后就会返回它。
# en: 5fc7e5aa
one_disk_fails_and_its_broker_lives =
    配置多个 log.dirs 时，故障磁盘只会让其上的副本离线，由其他 broker 接管。如果它是最后一块磁盘或存放着元数据日志，broker 就会终止。
# en: 0ccfaf52
one_disk_fills_while_the_other_is_empty =
    Broker 把新副本放到副本最少的磁盘上，不看大小，也从不自行迁移。带 log_dirs 的重分配可以迁移。
# en: 12541e16
a_topic_that_created_itself_has_one_replica =
    启用 auto.create.topics.enable 后，客户端请求不存在的主题就会按 broker 的默认值创建它，而 default.replication.factor 是 1。
# en: 07b7d39a
a_client_brings_a_deleted_topic_back =
    仍在运行的客户端继续请求该主题，auto.create.topics.enable 便重新创建它：内容为空，使用 broker 的默认值。请先停止客户端。
