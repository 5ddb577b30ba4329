### The answer to each story's question, in two or three sentences. Each id is a story's name. A story without an
### answer shows the first comment in its file.

the_life_of_a_batch =
    The partition’s leader appends the record to its log, and the followers fetch it from the leader. Once every in-sync
    replica has the record, it is committed. A producer using acks=all then gets its acknowledgement, and consumers can
    read the record.
acks_0_1_and_all_wait_for_different_things =
    With acks=0, the producer doesn’t wait at all. With acks=1, it waits for the leader to append the record, and with
    acks=all, it waits for every in-sync replica. By default, none of these options waits for the record to be flushed
    to disk.
high_watermark_waits_for_the_slowest_in_sync_replica =
    Consumers can read a record once the high watermark has passed it, which means that all the in-sync replicas (the
    ISR) have it. A majority isn’t enough, so the slowest replica in the ISR sets the pace.
followers_learn_the_high_watermark_one_fetch_later =
    The leader includes its high watermark in its fetch responses. A follower therefore finds out that a record is
    committed at least one fetch after the leader does.
one_broker_leads_and_follows =
    There is no single leader for the cluster, because each partition has its own. The same broker can be the leader for
    some partitions and a follower for others.
writes_do_not_pass_through_the_controller =
    The controller manages the cluster’s metadata, such as each partition’s leader and ISR. Records never pass through
    it, so writes can continue without it until a leader or an ISR needs to change.
produce_to_a_follower_finds_the_leader =
    No, only the leader accepts writes. Any other replica responds with NOT_LEADER_OR_FOLLOWER and identifies the
    current leader, and the Java producer then retries on that broker.
replication_factor_one =
    Only if you can tolerate the partition being offline while its broker is down, and can afford to lose its records if
    the disk fails. With one replica, even acks=all waits only for the leader, and Kafka never creates a replacement
    replica automatically.
more_copies_survive_more_and_cost_more =
    With min.insync.replicas=2, a partition with three replicas still accepts writes after one failure, and one with
    five replicas tolerates more. However, each extra replica is another full copy of the data that has to be sent over
    the network and stored.
a_rare_race_loses_a_record_with_acks_all =
    Yes, but only in a rare race that needs delayed messages, a preferred election and two crashes. A leader that learns
    of two elections at once trusts what a follower told it before them, and acknowledges a record that the follower has
    since truncated. acks=all is still the right choice.
acks_1_record_is_lost_when_its_leader_dies =
    No. The leader acknowledges a record before any other replica has it. If the leader crashes before a follower has
    fetched the record, the record is lost and the producer never finds out.
acks_0_producer_never_knows =
    The producer gets no response, so a record counts as sent even if it is rejected or never arrives. Even a planned
    leader change can lose records, and neither the producer nor the consumer sees a gap.
unclean_election_loses_committed_records =
    You lose every committed record that the new leader doesn’t have, even those acknowledged with acks=all. In return,
    the partition comes back online immediately. By default, unclean.leader.election.enable is false, so Kafka waits for
    a complete replica instead.
power_loss_of_the_last_replica =
    No. With acks=all, every in-sync replica has the record, but they may all have it only in memory. A broker that
    loses power can lose acknowledged records, so Kafka prefers to elect a replica that is known to be complete.
old_leader_truncates_its_divergent_tail =
    The broker had records that the new leader doesn’t have, usually because it was the previous leader and no follower
    had fetched them yet. It uses leader epochs to find where the two logs diverge, truncates its own log at that point,
    and fetches the rest from the new leader.
isolated_leader_is_a_zombie_until_it_learns =
    Two brokers can both believe they are the leader, but only one of them can commit records. The isolated broker still
    acknowledges acks=1 writes, but discards them when it learns about the new epoch. Any acks=all writes sent to it
    time out.
response_lost_record_kept =
    The record was stored, but the acknowledgement was lost, so the record was sent again. With enable.idempotence,
    which is on by default, the leader recognises the producer’s own retries. However, a second send() call from the
    application is never treated as a duplicate.
a_retry_after_a_lost_answer_is_recognised =
    The producer gives its records sequence numbers, and the leader remembers the numbers of each producer’s last five
    batches. A retried batch is acknowledged with its original offset instead of being written again, even after a
    leader change.
a_batch_given_up_ends_the_epoch_of_its_producer =
    After a TimeoutException, you can’t tell. The record may have been stored even though delivery.timeout.ms expired.
    If the application sends it again, Kafka treats it as a new record, so idempotence won’t prevent a duplicate.
two_producers_one_order =
    Each partition’s leader does. It appends records in the order they arrive, regardless of which producer sent first.
    There is no ordering across partitions.
five_in_flight_stay_in_order_after_the_first_failed =
    Not if the producer is idempotent, which it is by default. If one batch fails, the leader rejects the following
    batches with OUT_OF_ORDER_SEQUENCE_NUMBER, and the producer resends them all in order.
a_gap_in_the_sequence_is_refused =
    It means that a batch doesn’t have the sequence number the leader expects next from that producer. Because the
    missing batch may still arrive, the leader writes nothing and responds with OUT_OF_ORDER_SEQUENCE_NUMBER.
a_follower_that_cannot_fetch_leaves_the_isr_after_its_lag_time =
    Either a broker has stopped or lost its session, or a follower has failed to catch up within
    replica.lag.time.max.ms, as in this story. The leader removes a lagging follower after 30 to 45 s. Until then, the
    follower holds back the high watermark.
a_follower_that_caught_up_joins_the_isr_again =
    The follower keeps fetching until its fetch offset has reached both the high watermark and the start of the leader’s
    current epoch. The leader then asks the controller to add it to the in-sync replicas (the ISR), and the controller
    records the change.
a_slow_disk_makes_a_follower_lag =
    An acks=all write is only as fast as the slowest in-sync replica, so one follower with a slow disk delays every
    write. That follower stays in the ISR as long as it catches up within replica.lag.time.max.ms.
a_paused_follower_is_fenced_first =
    A paused follower stops fetching and sending heartbeats, so acks=all writes have to wait for it. After
    broker.session.timeout.ms (9 s), the controller fences the broker and removes it from the ISR, and the writes
    complete.
slow_follower_cannot_become_leader =
    Only if it is still in the ISR, or is eligible because it has every committed record. Otherwise, the controller
    skips it, and by default Kafka would rather leave the partition offline than elect it.
min_isr_refuses_before_the_append =
    The partition has fewer in-sync replicas than min.insync.replicas, so the leader rejects writes with acks=all.
    Nothing was written, and a retry will succeed once enough followers have rejoined the ISR.
appended_then_stuck_below_min_isr =
    The leader appended the record while the ISR was still large enough, but the request timed out waiting for the
    followers. REQUEST_TIMED_OUT doesn’t remove anything from the log, so the record was committed when a follower came
    back.
before_3_7_an_error_came_after_the_append =
    Yes. If the error is NOT_ENOUGH_REPLICAS_AFTER_APPEND, the record is already in the log. In Kafka 3.6 and earlier,
    the leader committed the record even if no other replica was in sync, so consumers could read a record that the
    producer thought had failed.
min_isr_equal_to_replication_factor_stops_writes_at_one_failure =
    With three replicas, that setting leaves no headroom, so a single restart blocks all writes with acks=all. With
    min.insync.replicas=2, writes continue, and an acknowledged record still survives the loss of one broker.
consumer_lag_is_not_replication_lag =
    Consumer lag is how far a consumer is behind the high watermark, while replication lag is how far a follower is
    behind the leader’s log end offset. A stuck follower holds back the high watermark, so consumer lag can be 0 during
    an outage.
committed_record_is_not_committed_offset =
    No. A record is committed once every in-sync replica has it and the high watermark has passed it. A committed offset
    is the place that a consumer group has saved, so a consumer that restarts reads the records after it again.
a_group_reads_again_what_it_could_not_commit =
    A consumer that takes over a partition starts from the group’s last committed offset. Commits are written to
    __consumer_offsets, and they can fail unnoticed while the consumer keeps reading. Everything read since the last
    successful commit is then delivered again.
a_new_leader_does_not_rebalance_a_group =
    No. Consumers are assigned partitions rather than brokers, so they continue from the same offset on the new leader.
    A group rebalances when its members, subscriptions or partitions change.
one_copy_of_the_offsets_topic_stops_a_group =
    If __consumer_offsets has only one replica, a group loses its coordinator when that broker goes down, and its
    members get COORDINATOR_NOT_AVAILABLE. Because offsets.topic.replication.factor only applies when the topic is
    created, you have to add replicas with a reassignment.
an_offset_out_of_range_is_reset =
    Usually, the records at that offset have been deleted, because retention doesn’t wait for consumers. After
    OFFSET_OUT_OF_RANGE, auto.offset.reset determines where the consumer resumes. With the default value, the consumer
    also skips the records that still exist.
a_consumer_reads_from_the_follower_in_its_rack =
    Yes. Consumers can read from a replica in their own rack if they set client.rack and the brokers set
    replica.selector.class. A follower only serves records below its own high watermark, so records reach the consumer
    slightly later.
read_committed_stops_at_the_last_stable_offset =
    With isolation.level=read_committed, a consumer can’t read past the last stable offset, which is where the oldest
    open transaction starts. All later records are held back until that transaction’s marker has been replicated.
a_commit_marker_leaves_a_lag_of_1 =
    Every transaction ends with a marker, which takes up an offset but is never delivered to the application. If the
    application commits the offset of its last record plus 1, the lag stays at 1. If it commits the consumer’s position
    instead, the lag drops to 0.
an_abandoned_transaction_blocks_read_committed =
    A producer crashed with a transaction still open, and all later records in the partition are stuck behind it,
    regardless of which producer wrote them. The coordinator aborts the transaction after transaction.timeout.ms, which
    is 60 s by default.
a_lost_marker_leaves_a_hanging_transaction =
    Find the transaction with kafka-transactions find-hanging, then abort it with the same tool. The transaction will
    never time out, because the coordinator considers it finished even though its marker is missing from the partition.
exactly_once_covers_output_and_offsets =
    Exactly-once covers what a transaction writes to a single Kafka cluster. The output records and the consumed offsets
    are either committed together or not at all. A record can still be processed twice, so side effects such as emails
    or database writes can be repeated.
controlled_shutdown_moves_leaders_first =
    The broker first contacts the controller, which elects new leaders for its partitions and removes it from every ISR.
    Producers just retry, without having to wait for the broker’s session to expire as they would after a crash.
    Records written with acks=0 or acks=1 during the handover can still be lost.
rolling_restart_with_no_headroom =
    Wait until there are no under-replicated partitions. It isn’t enough for the previous broker to be running again.
    Until it has rejoined every ISR, stopping the next broker can take a partition below min.insync.replicas and block
    writes.
metrics_follow_an_outage =
    UnderReplicatedPartitions tells you that a replica is out of sync, UnderMinIsrPartitionCount that acks=all writes
    are being rejected, and OfflinePartitionsCount that a partition has no leader. Monitor all three, because the first
    two don’t count partitions that have no leader.
preferred_leader_takes_over_again =
    Not right away, because it comes back as a follower. If it is the preferred leader (the first replica in the
    assignment), a preferred leader election makes it the leader again once it has rejoined the ISR.
leadership_drifts_and_is_rebalanced =
    Every time a broker restarts, other brokers take over leadership of its partitions and keep it after the broker
    comes back. The controller moves leadership back to the preferred leaders every five minutes
    (leader.imbalance.check.interval.seconds).
a_partition_moves_by_adding_before_it_removes =
    A reassignment first adds the new replica, which copies the log like any other follower. The old replica is only
    removed once the new one has joined the ISR.
a_reassignment_changes_the_replication_factor =
    To increase or decrease the number of replicas of an existing topic, run a reassignment that gives each partition a
    longer or shorter replica list. The replication factor is just the length of that list, which is why kafka-topics
    --alter can’t change it.
a_new_broker_gets_no_partitions =
    Kafka only assigns replicas to brokers when it creates a partition, and it never moves them automatically. A new
    broker stays empty until you reassign partitions to it or create new ones.
a_broker_is_removed_after_its_replicas_have_moved =
    Reassign its replicas to other brokers, stop it, and then unregister it. If you just stop the broker, only
    leadership moves, and each of its partitions is left one replica short.
three_replicas_need_three_registered_brokers =
    A broker can host only one replica of each partition, so creating a topic with more replicas than there are
    registered brokers fails with INVALID_REPLICATION_FACTOR. Add brokers or request fewer replicas. The same applies to
    the internal topics, which default to 3 replicas.
a_deleted_topic_does_not_come_back_with_its_broker =
    The deletion goes ahead without waiting for the broker, and the old records don’t reappear when it comes back. The
    broker recognises the stale log by its old topic ID and sets it aside, even if there is now a new topic with the
    same name.
a_reassignment_competes_with_producers =
    A reassignment copies entire logs as fast as the network allows, and the fetches that acks=all writes depend on have
    to queue behind that traffic. A throttle slows down the reassignment and brings producer latency back down.
a_throttled_move_races_the_writes =
    The throttle also applies to incoming records that the new replica has to copy. If it is lower than the write rate,
    the replica falls further and further behind. Raise the throttle above the write rate, and verify the reassignment
    once it has finished so that the throttle is removed.
a_disk_fills_up =
    A broker halts when a write to its only disk fails, but its records stay intact. The other replicas store the same
    records, so their disks will soon fill up too. Give the brokers more space, and limit the size of the log with
    retention.bytes.
a_crashed_broker_recovers_its_log =
    After a crash or a forced stop, a broker has to reread every log file that wasn’t fully flushed before it can serve
    requests again. A clean shutdown avoids this log recovery, so give brokers enough time to shut down.
a_restarted_pod_opens_its_port =
    No. A restarted broker accepts connections long before it has caught up on the records it missed. Don’t restart the
    next pod until there are no under-replicated partitions.
one_of_three_zones_fails =
    Yes, as long as the remaining zones have at least min.insync.replicas replicas of each partition and a majority of
    the controllers. If broker.rack is set, Kafka spreads new topics across the zones, but it doesn’t check manual
    assignments or move existing replicas.
two_data_centres_lose_their_link =
    No. One of the two data centres has a majority of the controllers, and if that one fails, no leaders can be elected.
    With a controller at a third site, the cluster can survive the loss of any one site.
longest_log_does_not_win =
    When the broker’s session expires, the controller elects a new leader for each partition it led, choosing the first
    live in-sync replica in the assignment. The length of the logs doesn’t matter. Committed records survive, and any
    records the new leader doesn’t have are truncated from the other replicas.
every_replica_down_then_back =
    The leader has to be a replica that was in the ISR or the ELR, because only those are known to have every committed
    record. Any other replica has to wait, so the partition stays offline even though that replica’s broker is up.
all_crashed_then_the_last_known_leader_leads =
    After a crash, none of the replicas is known to be complete, so Kafka waits for the last known leader and elects it.
    Any records that broker lost in the crash are then truncated from the other replicas too.
the_active_controller_crashes =
    The other controllers detect the failure after controller.quorum.fetch.timeout.ms (2 s) and elect a new active
    controller, which already has the metadata. Writes continue in the meantime because they don’t involve the
    controller.
an_isolated_controller_steps_down =
    Two controllers can briefly both believe they are active, but only the one with a majority can commit anything. The
    other one steps down after 3 s without fetches from a majority.
brokers_go_on_without_a_majority_of_controllers =
    Brokers keep using their current leaders and ISRs, so reads and writes still work. However, the metadata can’t
    change. If a follower fails, it stays in the ISR and blocks every write with acks=all.
every_controller_and_broker_restarts =
    First, a majority of the controllers must start and elect an active controller. Each broker can then register once
    its old session has expired, and the partitions get leaders again.
a_controller_returns_with_a_longer_log =
    No. The log with the latest epoch wins, regardless of its length. If a controller comes back with records that were
    never committed, it truncates them.
combined_nodes_lose_two_of_three =
    Not if each node is both a broker and a controller. The surviving node may have every record, but one controller out
    of three isn’t a majority, so there is no active controller to make that node the leader.
a_topic_whose_creation_timed_out_exists =
    Not necessarily. A timeout only means that the outcome is unknown, and it doesn’t roll anything back. The change may
    already be in the controller’s log, in which case it can still take effect once a majority of the controllers are
    back.
without_truncation_by_epoch_a_follower_throws_away_committed_records =
    A follower’s high watermark is one fetch behind the leader’s, so truncating to that point could discard committed
    records. The follower could then be elected leader without them. Since Kafka 0.11, followers compare leader epochs
    instead.
without_the_epoch_in_the_answer_a_fork_stays_in_the_logs =
    The leader may never have seen the follower’s last epoch, in which case an offset alone doesn’t show where the logs
    diverge. The follower would truncate too little, and the two logs would differ permanently.
without_fencing_by_leader_epoch_a_follower_is_counted_and_then_truncates =
    The epoch ensures that a leader only counts fetches from followers that know about its election. Otherwise, a
    follower with stale metadata could help commit a record, then truncate that record to match a previous leader, and
    later be elected without it.
without_the_epoch_start_test_a_lagging_replica_joins_the_isr =
    A new leader’s high watermark can lag behind what the previous leader committed. If reaching the high watermark were
    enough, a follower could join the ISR and be elected while it was still missing acknowledged records.
without_the_high_watermark_test_a_lagging_replica_joins_the_isr =
    Any replica in the ISR can be elected, so each one must have every committed record. A replica that joined before
    reaching the high watermark could become the leader without some of those records, and the other replicas would then
    truncate them too.
without_waiting_for_unknown_followers_a_new_leader_commits_alone =
    A new leader doesn’t know which records a follower has until that follower fetches. If the leader committed records
    without waiting, an in-sync replica could be missing an acknowledged record and still be elected next.
without_the_leaving_member_a_shrink_commits_too_early =
    Until the controller confirms the change, the departing replica is still in the ISR and can be elected. If it were
    elected, any records committed without it would be lost.
without_the_joining_member_an_expansion_commits_too_early =
    The controller may add the replica to the ISR before the leader gets the confirmation, and from then on the replica
    can be elected. As soon as the leader proposes the change, it therefore starts waiting for that replica.
without_broker_epochs_a_restarted_broker_joins_on_old_merits =
    Broker epochs distinguish a restarted broker from its previous incarnation. Without them, a delayed request to
    expand the ISR could add a broker that had lost its log in the meantime.
without_a_fresh_start_in_each_epoch_a_follower_is_refused_for_ever =
    Every fetch carries a leader epoch, and the leader rejects fetches with an outdated one. If a follower kept its old
    epoch because the same broker was still the leader, it would never receive another record.
without_comparing_offsets_a_late_answer_leaves_a_hole =
    The follower may have truncated its log while the response was in flight. If it appended those records anyway, it
    would leave a hole in its log.
without_comparing_epochs_a_late_answer_cuts_committed_records =
    A delayed response from an earlier epoch can happen to match the follower’s offset. If that response told the
    follower to truncate, the follower would discard records that have since been committed.
without_the_frozen_high_watermark_a_record_is_committed_on_one_replica =
    Nothing new is committed while the ISR is below min.insync.replicas, so a replica that leaves the ISR at that point
    still has every committed record and can safely become the leader later. If the high watermark kept advancing,
    electing that replica would lose committed records.
without_unclean_shutdowns_noticed_a_replica_that_lost_records_leads =
    A broker that didn’t shut down cleanly may have lost records it hadn’t flushed. Kafka removes it from the ELR so
    that it isn’t elected ahead of a replica that still has those records.
without_emptying_the_elr_a_stale_replica_leads =
    Once enough replicas are in sync, the leader resumes committing records without waiting for the replicas in the ELR.
    If those replicas stayed eligible, one of them could become the leader without the new records.
without_forgetting_empty_epochs_a_follower_diverges_for_ever =
    A broker that was the leader but never wrote any records is left with an epoch that the next leader has never seen.
    If the broker kept that epoch, every fetch response would tell it to truncate, so it would never get back in sync.
without_the_test_of_the_last_known_leader_a_fenced_broker_leads =
    A fenced broker hasn’t yet reported that it is ready. If it were elected, clients would be sent to a leader that
    doesn’t respond.
without_consent_an_unclean_election_loses_committed_records =
    A replica outside the ISR may be missing acknowledged records, and they are lost if it is elected. Kafka waits
    instead, unless you accept that risk by setting unclean.leader.election.enable or triggering an unclean election
    yourself.
without_the_end_of_the_old_session_one_epoch_has_two_histories =
    A restarted leader may have lost records that its followers still have. If it continued in the same epoch, it would
    write different records at the same offsets, and comparing epochs would never reveal that the logs had diverged.
without_a_pending_proposal_a_leader_believes_in_an_isr_that_never_was =
    The controller elects leaders from the ISR it has recorded, which may differ from the leader’s view. If a leader
    treated INVALID_UPDATE_VERSION as success, it would commit records without waiting for a replica that can still be
    elected.
without_the_high_watermark_for_readers_a_consumer_reads_what_goes_again =
    Records above the high watermark aren’t on every in-sync replica yet, so they can be overwritten after a leader
    change. A consumer that read them could end up acting on records that no longer exist.
without_recognising_copies_a_lost_answer_makes_two_records =
    If an acknowledgement is lost, the producer sends the same batch again. Sequence numbers are the only way the leader
    can tell that retry from a new batch and avoid storing it twice.
without_refusing_gaps_a_retry_comes_after_what_was_sent_after_it =
    A gap means that an earlier batch has failed and may be retried. If the leader accepted the later batch, the retry
    would be appended after it, and the records would be reordered without any error.
librdkafka_writes_twice_what_java_writes_once =
    Python’s confluent-kafka is built on librdkafka, whose producer isn’t idempotent by default, so a retry after a
    failover can be stored twice. Set enable.idempotence=true, which is already the default in Java. Your application
    must then handle fatal errors by creating a new producer, because librdkafka stops permanently if the leader has
    lost the producer’s last acknowledged records, for example after an unclean election.
two_clients_put_one_key_into_two_partitions =
    The Java producer hashes keys with murmur2, while librdkafka, which Python’s confluent-kafka is built on, uses
    CRC-32. Set partitioner=murmur2_random in librdkafka, and both clients will choose the same partition.
kafka_3_9_trusts_the_last_replica_after_a_power_loss =
    In 3.9, the last in-sync replica becomes the leader again even if it lost records in a power failure, and the other
    replicas then truncate those records too. In 4.x, if eligible leader replicas are enabled and min.insync.replicas is
    at least 2, a complete replica is elected instead.
a_compacted_log_skips_offsets =
    Compaction removes the older records for each key, and the remaining records keep their offsets. A consumer that
    requests a removed offset gets the next available record.
a_deleted_key_comes_back =
    A replica was down when the key’s tombstone was written, and was still down when the tombstone was removed after
    delete.retention.ms. That replica keeps the old value and serves it once it becomes the leader.
one_disk_fails_and_its_broker_lives =
    If a broker has several log.dirs, a disk failure takes only that disk’s replicas offline, and other brokers take
    over those partitions. The broker only halts if that was its last disk or the one that held the metadata log.
one_disk_fills_while_the_other_is_empty =
    A broker places each new replica on the disk with the fewest replicas, regardless of their size, and it never moves
    replicas automatically. To move one to another disk, run a reassignment with log_dirs.
a_topic_that_created_itself_has_one_replica =
    If auto.create.topics.enable is on, a topic is created automatically when a client requests one that doesn’t exist.
    It gets the brokers’ default settings, and default.replication.factor is 1.
a_client_brings_a_deleted_topic_back =
    A running client is still requesting the topic, so with auto.create.topics.enable on, Kafka recreates it as an empty
    topic with the brokers’ default settings. Stop the clients before you delete a topic.
