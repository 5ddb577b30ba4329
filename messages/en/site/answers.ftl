### The answer to each story's question, in two sentences. An id is a story's name. A story without one shows the
### first comment of its file.

the_life_of_a_batch =
    The partition’s leader appends it to its log, and the followers fetch it from there. Once every in-sync replica has
    it, it is committed: a producer with acks=all is told, and consumers may read it.
acks_0_1_and_all_wait_for_different_things =
    acks=0 waits for nothing, acks=1 for the leader’s append, and acks=all for every in-sync replica. By default none of
    them waits for a disk.
high_watermark_waits_for_the_slowest_in_sync_replica =
    When the high watermark has passed it, which means that all of the ISR, the in-sync replicas, has it. A majority is
    not enough, so the slowest member of the ISR sets the pace.
followers_learn_the_high_watermark_one_fetch_later =
    The leader’s answers to their fetches carry its high watermark. A follower therefore learns of a commit at least one
    fetch later than the leader.
one_broker_leads_and_follows =
    No broker leads the cluster: each partition has a leader of its own. The same broker leads some partitions and
    follows others.
writes_do_not_pass_through_the_controller =
    It keeps the metadata: who leads each partition, and who is in its ISR. Records never pass through it, so writes go
    on without it until a leader or an ISR has to change.
produce_to_a_follower_finds_the_leader =
    No, only the leader takes records. Any other replica answers NOT_LEADER_OR_FOLLOWER and names the leader, and the
    Java producer tries again there.
replication_factor_one =
    Only if you can do without the partition while its broker is down, and without its records if the disk is lost. With
    one replica even acks=all waits for nobody else, and Kafka makes no new copy by itself.
more_copies_survive_more_and_cost_more =
    With min.insync.replicas=2, three copies still take writes after one failure, and five after more. Each further copy
    crosses the network and fills a disk once more.
acks_1_record_is_lost_when_its_leader_dies =
    No: the leader acknowledges a record while only it has it. If it crashes before a follower has fetched the record,
    the record is lost, and the producer never hears of that.
acks_0_producer_never_knows =
    The producer gets no answer, so a record that is refused or never arrives still counts as sent. Even a planned
    change of leader can lose records, and neither producer nor consumer sees a gap.
unclean_election_loses_committed_records =
    It costs every committed record that the new leader lacks, even those acknowledged with acks=all. In return the
    partition is back at once; by default unclean.leader.election.enable is false, and Kafka waits for a complete
    replica.
power_loss_of_the_last_replica =
    No: acks=all promises copies on the in-sync replicas, which may all be only in memory. A broker that loses power can
    lose acknowledged records, so Kafka prefers a replica that is known to be complete.
old_leader_truncates_its_divergent_tail =
    It had records that the new leader does not have, usually because it was the leader and nobody had copied them. It
    finds by leader epochs where the two logs part, cuts its own there, and fetches the rest.
isolated_leader_is_a_zombie_until_it_learns =
    Two brokers can believe that they lead, but only one can commit records. The cut-off one still acknowledges acks=1
    writes, which are lost when it learns of the new epoch; acks=all writes to it time out.
response_lost_record_kept =
    The record was stored, but the answer was lost, so it was sent again. With enable.idempotence, the default, the
    leader recognises the producer’s own retry, but never a second send() by the application.
a_retry_after_a_lost_answer_is_recognised =
    The producer numbers its records, and the leader remembers the numbers of each producer’s last five batches. A retry
    gets the original offset and is not written again, even at a new leader.
a_batch_given_up_ends_the_epoch_of_its_producer =
    After a TimeoutException you cannot know: the record may be stored although delivery.timeout.ms has run out. If the
    application sends it again, that is a new record, and idempotence does not remove it.
two_producers_one_order =
    The leader of each partition does: records stand in the order in which they reach it, whoever sent first. Between
    partitions there is no order.
five_in_flight_stay_in_order_after_the_first_failed =
    Not with an idempotent producer, which is the default. If one batch fails, the leader refuses those behind it with
    OUT_OF_ORDER_SEQUENCE_NUMBER, and the producer sends them all again in order.
a_gap_in_the_sequence_is_refused =
    It is a batch whose sequence number is not the next one that the leader expects from its producer. The leader writes
    nothing and answers OUT_OF_ORDER_SEQUENCE_NUMBER, because the missing batch may still come.
a_follower_that_cannot_fetch_leaves_the_isr_after_its_lag_time =
    Either a broker has stopped or lost its session, or, as here, a follower has not caught up for
    replica.lag.time.max.ms. The leader then drops it after 30 to 45 s, and until then the high watermark waits for it.
a_follower_that_caught_up_joins_the_isr_again =
    It keeps fetching until it asks for an offset at the high watermark or beyond, in the leader’s current epoch. The
    leader then proposes it for the ISR, and the controller writes the change.
a_slow_disk_makes_a_follower_lag =
    acks=all is as slow as the slowest in-sync replica, so one follower with a slow disk delays every write. It stays in
    the ISR as long as it catches up within replica.lag.time.max.ms.
a_paused_follower_is_fenced_first =
    A paused follower neither fetches nor sends heartbeats, so acks=all writes wait for it. After
    broker.session.timeout.ms, 9 s, the controller fences it and takes it out of the ISR, and they go on.
slow_follower_cannot_become_leader =
    Only while it is still in the ISR, or eligible because it has every committed record. Otherwise it is passed over,
    and by default Kafka leaves the partition offline rather than elect it.
min_isr_refuses_before_the_append =
    The partition has fewer in-sync replicas than min.insync.replicas, so its leader refuses writes with acks=all.
    Nothing was written, and a retry succeeds once enough followers are back in the ISR.
appended_then_stuck_below_min_isr =
    The leader appended the record while the ISR was large enough, and then waited in vain for the followers.
    REQUEST_TIMED_OUT removes nothing from the log, so the record was committed when a follower came back.
before_3_7_an_error_came_after_the_append =
    Yes, if the error is NOT_ENOUGH_REPLICAS_AFTER_APPEND: the record is already in the log. Up to Kafka 3.6 a leader
    left alone in the ISR committed it, so consumers read what the producer took for failed.
min_isr_equal_to_replication_factor_stops_writes_at_one_failure =
    With three replicas it leaves no margin: one restart stops all writes with acks=all. With min.insync.replicas=2 they
    go on, and an acknowledged record still survives the loss of one broker.
consumer_lag_is_not_replication_lag =
    Consumer lag is the distance from a consumer to the high watermark, and replication lag that from a follower to the
    leader’s log end. A stuck follower holds the high watermark back, so consumer lag can be 0 during an outage.
a_group_reads_again_what_it_could_not_commit =
    A member that takes over a partition starts at the group’s last committed offset. Commits go to __consumer_offsets,
    and can fail unnoticed while reading goes on, so all that was read since comes again.
a_new_leader_does_not_rebalance_a_group =
    No: a member is assigned a partition, not a broker, and reads on from the new leader at the same offset. A group
    rebalances when its members, subscriptions or partitions change.
one_copy_of_the_offsets_topic_stops_a_group =
    If __consumer_offsets has one replica, a group’s coordinator goes down with that broker, and members get
    COORDINATOR_NOT_AVAILABLE. offsets.topic.replication.factor counts only when the topic is created, so add replicas
    by a reassignment.
an_offset_out_of_range_is_reset =
    Usually retention has deleted the records at that offset, because it does not wait for consumers. After
    OFFSET_OUT_OF_RANGE, auto.offset.reset decides where reading goes on, and its default also skips the records that
    still exist.
a_consumer_reads_from_the_follower_in_its_rack =
    Yes, from a replica in their own rack, if they set client.rack and the brokers set replica.selector.class. A
    follower serves only what is below its own high watermark, so records arrive a little later.
read_committed_stops_at_the_last_stable_offset =
    With isolation.level=read_committed it stops at the last stable offset, where the oldest open transaction begins.
    Everything after that waits until the transaction’s marker is replicated.
a_commit_marker_leaves_a_lag_of_1 =
    Each transaction ends in a marker, which takes an offset but is never given to the application. An application that
    commits its last record’s offset plus 1 stays one behind; one that commits the consumer’s position has a lag of 0.
an_abandoned_transaction_blocks_read_committed =
    A producer has crashed with a transaction open, and all later records of the partition wait behind it, whoever wrote
    them. The coordinator aborts it after transaction.timeout.ms, 60 s by default.
a_lost_marker_leaves_a_hanging_transaction =
    Find it with kafka-transactions find-hanging, and abort it with the same tool. No timeout ends it, because the
    coordinator has finished with it while the partition has lost its marker.
exactly_once_covers_output_and_offsets =
    It covers what a transaction writes to the same Kafka cluster: output records and consumed offsets count together or
    not at all. A record can still be processed twice, and so can an email or a database write.
controlled_shutdown_moves_leaders_first =
    It first asks the controller, which gives its partitions new leaders and takes it out of every ISR. Producers need
    only a retry, and nobody waits for a session to expire as after a crash.
rolling_restart_with_no_headroom =
    When no partition is under-replicated any more. A running process is not enough: until the last broker is back in
    every ISR, the next stop can leave fewer than min.insync.replicas, and writes stop.
metrics_follow_an_outage =
    UnderReplicatedPartitions says that a replica is out of sync, UnderMinIsrPartitionCount that acks=all is refused,
    and OfflinePartitionsCount that nobody leads. Watch all three, because the first two miss a partition without a
    leader.
preferred_leader_takes_over_again =
    Not by coming back: it returns as a follower. If it is the preferred leader, the first replica of the assignment, a
    preferred election makes it lead again once it is in the ISR.
leadership_drifts_and_is_rebalanced =
    Each restart moves a broker’s leaderships to others, and they do not come back with it. The controller returns them
    to the preferred leaders every five minutes (leader.imbalance.check.interval.seconds).
a_partition_moves_by_adding_before_it_removes =
    A reassignment first adds the new replica, which copies the log like any follower. The old replica is removed only
    when the new one is in the ISR.
a_reassignment_changes_the_replication_factor =
    With a reassignment that gives each partition a longer or shorter list of replicas. The replication factor is only
    the length of that list, so kafka-topics --alter cannot change it.
a_new_broker_gets_no_partitions =
    Kafka chooses brokers only when it creates a partition, and never moves a replica by itself. A new broker stays
    empty until you reassign partitions to it or create new ones.
a_broker_is_removed_after_its_replicas_have_moved =
    Reassign its replicas to other brokers, stop it, and then unregister it. Stopping alone moves only its leaderships,
    and leaves each of its partitions a copy short.
three_replicas_need_three_registered_brokers =
    A broker holds at most one replica of a partition, so a topic with more replicas than registered brokers gets
    INVALID_REPLICATION_FACTOR. Add brokers or ask for fewer replicas, also for the internal topics, which want 3 by
    default.
a_deleted_topic_does_not_come_back_with_its_broker =
    The deletion waits for no broker, and the old records do not come back with it. When it returns, it knows its log by
    the old topic id and sets it aside, even if a new topic has the same name.
a_reassignment_competes_with_producers =
    A reassignment copies whole logs as fast as the network allows, and the fetches that acks=all waits for queue behind
    them. A throttle makes the move slower and gives producers their latency back.
a_throttled_move_races_the_writes =
    The throttle also counts the new records that the new replica has to copy, so below the rate of writes it falls ever
    further behind. Raise it above that rate, and verify the finished move to remove it.
a_disk_fills_up =
    A broker halts when a write fails on its only disk, and its records stay intact. The other replicas hold the same
    records and soon follow, so give them more space, and limit the log with retention.bytes.
a_crashed_broker_recovers_its_log =
    After a crash or a forced stop, a broker reads back every log file that was not completely flushed before it serves
    again. A clean shutdown spares it this log recovery, so give a shutdown time to finish.
a_restarted_pod_opens_its_port =
    No: a restarted broker accepts connections long before it has copied what it missed. Restart the next pod only when
    no partition is under-replicated.
one_of_three_zones_fails =
    Yes, if each partition keeps min.insync.replicas replicas outside that zone, and the controllers their majority.
    With broker.rack set, Kafka spreads new topics over the zones, but it neither checks your own assignments nor moves
    existing replicas.
two_data_centres_lose_their_link =
    No: one of the two has the majority of the controllers, and if that one fails, nobody can elect a leader. With a
    controller in a third site, any one site may fail.
longest_log_does_not_win =
    When its session ends, the controller gives each partition that it led to the first live in-sync replica of the
    assignment. Log lengths play no part: committed records survive, and what the new leader lacks is cut from the other
    logs.
every_replica_down_then_back =
    A replica that was in the ISR, or in the ELR: the replicas that are known to have every committed record. Any other
    has to wait, and the partition stays offline even though that broker is up.
all_crashed_then_the_last_known_leader_leads =
    After a crash no replica is known to be complete, so Kafka waits for the last known leader and elects it. Whatever
    that broker lost in its crash is then cut from the others too.
the_active_controller_crashes =
    The other controllers notice after controller.quorum.fetch.timeout.ms, 2 s, and elect a successor that already has
    the metadata. Writes go on meanwhile, because they need no controller.
an_isolated_controller_steps_down =
    For a moment two can believe that they lead, but only the one with a majority can commit anything. The other steps
    down when no majority has fetched from it for 3 s.
brokers_go_on_without_a_majority_of_controllers =
    Brokers go on with the leaders and ISRs that they know, so reads and writes work. But nothing can be changed: one
    dead follower then stays in the ISR, and stops every write with acks=all.
every_controller_and_broker_restarts =
    First a majority of the controllers has to be up and elect an active one. Only then can brokers register, each once
    its old session has run out, and partitions get leaders again.
a_controller_returns_with_a_longer_log =
    No: the log with the later epoch wins, whatever its length. A controller that returns with records that were never
    committed cuts them off.
combined_nodes_lose_two_of_three =
    Not if each node is broker and controller at once. The third may have every record, but one controller of three is
    no majority, so nobody can elect it.
a_topic_whose_creation_timed_out_exists =
    Not necessarily: a timeout says that the outcome is unknown, and undoes nothing. The change can wait in the
    controller’s log, and take effect when a majority is back.
without_truncation_by_epoch_a_follower_throws_away_committed_records =
    A follower hears of the high watermark one fetch late, so it would cut committed records, and could then be elected
    without them. Since 0.11 it compares leader epochs instead.
without_the_epoch_in_the_answer_a_fork_stays_in_the_logs =
    The leader may never have had the follower’s last epoch, and then an offset alone does not show where the logs part.
    The follower would cut too little, and the two logs would differ for ever.
without_fencing_by_leader_epoch_a_follower_is_counted_and_then_truncates =
    So that a leader counts only followers that know of its election. One that is behind on the news could be counted
    for a commit, then cut that record to match a past leader, and be elected without it.
without_the_epoch_start_test_a_lagging_replica_joins_the_isr =
    A new leader’s high watermark can lag behind what its predecessor committed. A follower that has only reached that
    mark could join the ISR, and be elected, without acknowledged records.
without_the_high_watermark_test_a_lagging_replica_joins_the_isr =
    Any member of the ISR may be elected, so each must have every committed record. One that joined below the high
    watermark could lead without them, and the others would cut them too.
without_waiting_for_unknown_followers_a_new_leader_commits_alone =
    It does not know how far a follower is until that one fetches. If it committed without waiting, a member of the ISR
    could lack an acknowledged record and be elected next.
without_the_leaving_member_a_shrink_commits_too_early =
    Until the controller has agreed, that replica is still in the ISR and may be elected. Records that were committed
    without it would then be lost.
without_the_joining_member_an_expansion_commits_too_early =
    The controller may have accepted it before the leader hears so, and may elect it from then on. So the leader waits
    for it from the moment it proposes it.
without_broker_epochs_a_restarted_broker_joins_on_old_merits =
    They tell a restarted broker from the process that it was before. Without them, a late proposal could put a broker
    into the ISR that has lost its log meanwhile.
without_a_fresh_start_in_each_epoch_a_follower_is_refused_for_ever =
    Each fetch carries a leader epoch, and a leader refuses an old one. A follower that kept its old epoch because the
    leader is the same broker would never get another record.
without_comparing_offsets_a_late_answer_leaves_a_hole =
    A follower may have cut its log while the response was on its way. If it appended those records all the same, its
    log would have a hole.
without_comparing_epochs_a_late_answer_cuts_committed_records =
    A late response from an earlier epoch can fit the follower’s offset by chance. If it says to cut the log, the
    follower would cut records that have been committed since.
without_the_frozen_high_watermark_a_record_is_committed_on_one_replica =
    Below min.insync.replicas nothing more is committed, so a replica that leaves the ISR then stays complete and may
    safely lead later. If the high watermark moved on, electing that replica would lose committed records.
without_unclean_shutdowns_noticed_a_replica_that_lost_records_leads =
    A broker that did not shut down cleanly may have lost records that it had not flushed. Kafka takes it out of the
    ELR, so that it is not elected ahead of a replica that has them.
without_emptying_the_elr_a_stale_replica_leads =
    With enough replicas in sync, records are committed again, and the members of the ELR do not get them. If they
    stayed eligible, one of them could lead without those records.
without_forgetting_empty_epochs_a_follower_diverges_for_ever =
    A broker that led without writing anything has an epoch that the next leader never had. If it kept that epoch, every
    fetch would be told to truncate, and it would never get back in sync.
without_the_test_of_the_last_known_leader_a_fenced_broker_leads =
    A fenced broker has not said yet that it is ready. If it were elected, clients would be sent to a leader that does
    not answer.
without_consent_an_unclean_election_loses_committed_records =
    A replica outside the ISR may lack acknowledged records, and electing it loses them. Kafka waits instead, unless you
    accept that with unclean.leader.election.enable or order such an election.
without_the_end_of_the_old_session_one_epoch_has_two_histories =
    It may have lost records that its followers still have. In the same epoch it would write others at their offsets,
    and comparing epochs could never tell the logs apart.
without_a_pending_proposal_a_leader_believes_in_an_isr_that_never_was =
    The controller elects from the ISR that it has written, not from the one that the leader believes in. A leader that
    took INVALID_UPDATE_VERSION for a yes would commit without a replica that can still be elected.
without_the_high_watermark_for_readers_a_consumer_reads_what_goes_again =
    Records above it are not on every in-sync replica yet, and a change of leader can replace them. A consumer that read
    them would have acted on records that no longer exist.
without_recognising_copies_a_lost_answer_makes_two_records =
    A producer whose answer was lost sends the same batch again. Only by its sequence numbers can the leader tell that
    retry from a new batch, and store it once.
without_refusing_gaps_a_retry_comes_after_what_was_sent_after_it =
    A gap means that an earlier batch has failed and may come again. If the leader took the later one, the retry would
    stand behind it, and the order would change without any error.
librdkafka_writes_twice_what_java_writes_once =
    Python's confluent-kafka uses librdkafka, whose producer is not idempotent by default, so a retry after a failover
    can be stored again. Set enable.idempotence=true, which is the default in Java. The application must then
    handle a fatal error by creating a new producer: librdkafka stops for good if a leader has lost its last
    acknowledged records, as after an unclean election.
two_clients_put_one_key_into_two_partitions =
    Java's producer hashes a key with murmur2, and librdkafka, which Python's confluent-kafka uses, with CRC-32. Give
    librdkafka partitioner=murmur2_random, and both choose the same partition.
kafka_3_9_trusts_the_last_replica_after_a_power_loss =
    In 3.9 the last in-sync replica leads again even after a power loss took records from it, and the others then drop
    them too. With the eligible leader replicas of 4.x switched on, and min.insync.replicas of at least 2, a complete
    replica leads instead.
a_compacted_log_skips_offsets =
    Compaction removes the older records of each key, and the others keep their offsets. A consumer that asks for a
    removed offset gets the next record.
a_deleted_key_comes_back =
    A replica was away while the key's tombstone was written and, after delete.retention.ms, removed. It keeps the old
    value, and serves it once it leads.
one_disk_fails_and_its_broker_lives =
    With several log.dirs, a failed disk takes only its own replicas offline, and other brokers take over. The broker
    halts if it was the last disk, or held the metadata log.
one_disk_fills_while_the_other_is_empty =
    A broker puts a new replica on the disk with the fewest replicas, whatever their sizes, and never moves one by
    itself. A reassignment with log_dirs does.
a_topic_that_created_itself_has_one_replica =
    With auto.create.topics.enable, a client that asks for a missing topic creates it with the brokers' defaults, and
    default.replication.factor is 1.
a_client_brings_a_deleted_topic_back =
    A running client still asks for the topic, and auto.create.topics.enable creates it again: empty, and with the
    brokers' defaults. Stop the clients first.
