### The caption of an act itself: what was done, and in the message ending in -text, what to watch.

narration-request-refused = The request was rejected.
narration-request-error = The error was { $error }.
narration-unanswered = The request got no response.
narration-unanswered-text = The connection was lost or the request timed out, so the sender can't tell whether it took
    effect.
narration-still-unanswered = The request is waiting for a response, and no controller is active to handle it.
narration-tool = You ran { $program }.
narration-tool-text = The tool's output shows whether it succeeded.
narration-tool-refused = The tool rejected the command.
narration-tool-failed = The tool failed.
narration-tool-printed = It printed: “{ $printed }”.
narration-min-isr-not-per-broker = Set it on a topic, or cluster-wide with --entity-default.
narration-change-tool-failed = { $outcome } { narration-tool-printed }
narration-other = You changed the run.
narration-other-text = From this point on, it differs from the story.

## Processes. $nodes is a list of their names.

narration-crash = You crashed { NODE($nodes) }.
narration-crash-text = The cluster gets no warning. The controller fences { COUNT($nodes) ->
    [1] the broker
   *[other] each broker
} once broker.session.timeout.ms has passed without a heartbeat.
narration-fenced-text = { COUNT($nodes) ->
    [1] The controller has fenced the broker, so there is no leadership to move.
   *[other] The controller has fenced the brokers, so there is no leadership to move.
}
narration-stop = You started a controlled shutdown of { NODE($nodes) }.
narration-asked-to-stop = You asked { NODE($nodes) } to shut down.
narration-stop-text = { COUNT($nodes) ->
    [1] Before the broker exits, it asks the controller to take it out of the ISR and to hand over any leadership.
   *[other] Before the brokers exit, they ask the controller to take them out of the ISR and to hand over any leadership.
}
narration-start = You started { NODE($nodes) }.
narration-start-text = { COUNT($nodes) ->
    [1] The broker registers with the controller, and its replicas have to catch up before they can join the ISR.
   *[other] The brokers register with the controller, and their replicas have to catch up before they can join the ISR.
}
narration-roll = You restarted { NODE($nodes) }.
narration-roll-text = { COUNT($nodes) ->
    [1] The broker is stopped, started again and given time to come back.
   *[other] One at a time, each broker is stopped, started again and given time to come back.
} Watch where leadership moves, and whether it moves back.
narration-pause = You paused { NODE($nodes) }.
narration-pause-text = This is what a long GC pause looks like. { COUNT($nodes) ->
    [1] Connections stay open, and the controller fences the broker when its session expires.
   *[other] Connections stay open, and the controller fences the brokers when their sessions expire.
}
narration-resume = You resumed { NODE($nodes) }.
narration-resume-text = { COUNT($nodes) ->
    [1] The broker resumes with its metadata from before the pause. Watch how it finds out what has changed.
   *[other] The brokers resume with their metadata from before the pause. Watch how they find out what has changed.
}
narration-power-loss = { SUBJECT($nodes) } lost power, so anything only in memory is gone.
narration-power-loss-text = By default, Kafka rarely flushes to disk, and relies on replication for durability. Unlike
    a crash, a power loss closes no connections, so clients have to wait for a timeout.
narration-power-loss-when-down-text = By default, Kafka rarely flushes to disk, and relies on replication for
    durability. The process had already closed its connections, so nothing changes for clients.
narration-lose-disk = { COUNT($nodes) ->
    [1] { SUBJECT($nodes) } lost its disk and all the data on it.
   *[other] { SUBJECT($nodes) } lost their disks and all the data on them.
}
narration-lose-disk-text = { COUNT($nodes) ->
    [1] After a restart, the broker has to copy everything from the leaders.
   *[other] After a restart, the brokers have to copy everything from the leaders.
} That only works if a leader still has the records.
narration-isolate = You isolated { NODE($nodes) }.
narration-isolate-text = { $is_running ->
    [false] A broker that is down stays isolated when it starts again, until you reconnect it.
   *[true] An isolated broker is cut off from the rest of the cluster, but not from clients.
}
narration-isolated-leader-text = An isolated leader is cut off from the cluster but not from clients, so it keeps getting
    writes.
narration-slow-disk = { $by ->
    [0] Disk speed on { NODE($nodes) } is back to normal.
   *[other] Each append on { NODE($nodes) } now takes { DURATION($by) } longer.
}
narration-slow-text = { $by ->
    [0] Anything that fell behind can now catch up.
   *[other] Watch what falls behind, and what has to wait for it.
}
narration-close = You closed { NODE($nodes) }.
narration-client-text = Anything the client has already written or committed is unaffected.
narration-crash-producer-text = Unsent records exist only in the producer's memory, so they disappear with it. No
    failure is reported for them.
narration-controller-text = Records don't pass through the controllers. The active one elects leaders and approves
    every change of an ISR.

## Connections. $link is one of the first three messages.

narration-link = { $both_ways ->
    [true] between { NODE($from) } and { NODE($to) }
   *[false] from { NODE($from) } to { NODE($to) }
}{ $purpose ->
    [none] {""}
   *[other] {" "}({ $purpose } traffic)
}
narration-links-of = to and from { NODE($node) }
narration-all-links = across the cluster
narration-cut = You cut the network { $link }.
narration-cut-text = Neither side is notified. Nothing gets through until the link is restored.
narration-heal = { $reconnected ->
    [processes] You reconnected { NODE($nodes) }.
    [link] You reconnected the link { $link }.
    [all] You reconnected the whole cluster.
   *[none] You restored the network { $link }.
}
narration-heal-text = Any waiting messages arrive at TCP's next retransmission.
narration-goes-on = Any waiting messages are now delivered, unless the link is also cut.
narration-slow = { $by ->
    [0] Messages { $link } are no longer delayed.
   *[other] Messages { $link } now take { DURATION($by) } longer.
}
narration-hold = Messages { $link } are being held.
narration-hold-text = Each message stops just before delivery. Let them through one at a time to see what each one
    changes.
narration-release = You released the messages { $link }.
narration-step = { $count ->
    [1] You let through one message { $link }.
   *[other] You let through { $count } messages { $link }.
}
narration-step-text = Later messages will still be held.
narration-lose = You chose to drop the next message { $link }.
narration-reset = You reset the connections { $link }.
narration-reset-text = TCP only loses a message when the connection breaks. Both sides see the disconnect and reconnect.

## Clients. $every is the time between two records of a stream.

narration-add-producer = You added “{ $node }”, a producer with acks={ $acks }.
narration-add-producer-text = Before sending a batch, it waits up to { DURATION($linger) } for more records (linger.ms).
narration-add-consumer = You added “{ $node }”, a consumer.
narration-add-consumer-text = It won't read anything until it's assigned a partition or subscribes to a topic.
narration-produce = { $count ->
    [1] Your record is being sent to { $topic } with acks={ $acks }
   *[other] Your { $count } records are sent to { $topic } with acks={ $acks }
}{ $every ->
    [none] {"."}
   *[other] , one every { DURATION($every) }.
}
narration-produce-text = { $acks ->
    [0] The producer doesn't wait for an acknowledgement. Watch whether anyone would notice a lost record.
    [1] The leader acknowledges a record as soon as it has written it. Watch the acknowledgement leave before any
        follower has fetched.
   *[all] The leader acknowledges a record once every in-sync replica has it. Watch the followers fetch and the high
        watermark advance.
}
narration-produce-unreplicated = { $topic } has no followers, so the leader acknowledges a record as soon as it has
    written it.
narration-rate = { $every ->
    [none] { SUBJECT($node) } has stopped sending for now.
   *[other] { SUBJECT($node) } is now sending a record every { DURATION($every) }.
}
narration-rate-text = { $every ->
    [none] The application will send the rest when you set a new rate.
   *[other] Watch whether the replicas can keep up.
}
narration-consume = You told { NODE($node) } to read { $name }.
narration-consume-text = { $reads_committed ->
    [true] A read_committed consumer can only read up to the last stable offset.
   *[false] A consumer can only read up to the high watermark.
}
narration-commit = You asked { NODE($node) } to commit its offset.
narration-commit-text = It can resume from there after a restart. A group's commit takes effect once it's replicated in
    __consumer_offsets.
narration-reset-offsets = You asked to reset the offsets of group { $group }.
narration-delete-group = You asked to delete group { $group }.
narration-empty-group-text = This only works while the group has no members. The records aren't affected.
narration-abort-by-tool = You asked to force a transaction to abort.
narration-abort-by-tool-text = The transaction's records stay in the log. Once the abort marker is written,
    read_committed consumers skip them.
narration-request = You sent a single request to { NODE($node) }.
narration-request-text = It won't be retried, whatever the response.

## Requests to the controller. $done: it has accepted the request.

narration-topic = { $done ->
    [true] You created the topic { $topic }.
   *[false] You asked to create the topic { $topic }.
}
narration-topic-text = { $done ->
    [true] Brokers learn about the topic from the metadata log and create their replicas.
   *[false] If the controller accepts it, brokers will learn about it from the metadata log and create their replicas.
}
narration-on-fenced = The topic also has replicas on { broker-list }, because fenced brokers that are still registered
    are used when there aren't enough others.
narration-add-partitions = { $done ->
    [true] The topic { $topic } now has { $count } partitions.
   *[false] You asked to increase { $topic } to { $count } partitions.
}
narration-add-partitions-text = Each partition is a log with its own leader. Existing records stay where they are, but a
    key may now map to a different partition.
narration-delete-topic = { $done ->
    [true] You deleted the topic { $topic }.
   *[false] You asked to delete the topic { $topic }.
}
narration-delete-topic-text = Deleting a topic deletes its records. Each broker removes the logs when it learns of the
    deletion.
narration-unregister = { $done ->
    [true] The controller has unregistered broker { $broker }.
   *[false] You asked the controller to unregister broker { $broker }.
}
narration-unregister-text = An unregistered broker keeps its replica assignments, but can't be a leader or join an ISR
    until it's restarted.
narration-elect = { $unclean ->
    [true] You requested an unclean election.
   *[false] You requested a preferred leader election.
}
narration-elect-text = { $unclean ->
    [true] A replica outside the ISR can be elected. Any records it doesn't have are lost, even committed ones.
   *[false] Leadership returns to the first replica in the assignment, as long as it's alive and in the ISR.
}
narration-elect-in-vain = No partition changed leader.
narration-setting = { $is_default ->
    [true] { $name } to its default
   *[false] { $name } to { $value }
}
narration-config = { $done ->
    [true] You set { AND($settings) }
   *[false] You asked to set { AND($settings) }
} { $is_topic ->
    [true] for { $topic }.
   *[false] for the whole cluster.
}
narration-min-isr-text = { $holds_high_watermark ->
    [false] With fewer in-sync replicas than that, acks=all writes are rejected.
   *[true] With fewer in-sync replicas than that, acks=all writes are rejected and the high watermark can't advance. If
        the replication factor is lower, every replica must be in sync.
}
narration-config-text = Each broker applies the change once it has fetched the new metadata.
narration-config-controller-text = { $is_ignored ->
    [true] The KRaft controller of this Kafka version accepts the setting, but ignores it.
   *[false] Only the controller reads this setting, when it has to elect a leader.
}
narration-move = You asked to move { $name } to { broker-list }.
narration-move-several = You asked to move { $count } partitions.
narration-move-text = { $adds ->
    [true] { $removes ->
        [true] The new replicas copy the log first. { $waits_for_kept ->
            [true] The reassignment removes the old ones once the new replicas and those it keeps are in the ISR.
           *[false] Once they're in the ISR, the old ones are removed.
        }
       *[false] The new replicas copy the log, and then join the ISR.
    }
   *[false] { $waits_for_kept ->
        [true] There are no new replicas. The reassignment waits until every replica it keeps is in the ISR.
       *[false] There are no new replicas, so nothing has to be copied.
    }
}
narration-moved = Partition { $name } is now on { broker-list }.
narration-moved-text = The reassignment is complete. The first replica is the preferred leader.
narration-not-moved = Partition { $name } was already on { broker-list }.
narration-nothing-moved = Nothing was moved.
narration-log-dirs-ignored = The plan's log_dirs are not modelled, because each broker here has only one disk.
narration-cancel-move = You asked to cancel the reassignment of { $name }.
narration-cancel-several = You asked to cancel the reassignment of { $count } partitions.
narration-cancel-move-text = Any new replicas are removed, and the original ones stay.

## The rest of the cluster

narration-add-broker = You added { NODE($node) }.
narration-add-broker-text = The new broker registers and is unfenced, but it stays empty. Kafka doesn't move replicas to
    it automatically.
narration-add-controller-text = The new controller replicates the metadata log as an observer. It can't vote until it's
    added as a voter.
narration-change-voter = { $add ->
    [true] You asked to add { NODE($node) } as a voter.
   *[false] You asked to remove { NODE($node) } as a voter.
}
narration-change-voter-text = The change is a record in the metadata log, which a majority of the new voter set has to
    replicate.
narration-alias = From now on, { $name } refers to { NODE($node) }.
narration-alias-text = An alias is only a name, so nothing changes in the cluster.
narration-followed = { $name ->
    [none] its partitions
   *[other] { $name }
}
narration-hold-replica = { $held ->
    [true] { SUBJECT($node) } has stopped fetching { narration-followed }.
   *[false] { SUBJECT($node) } can fetch { narration-followed } again.
}
narration-hold-replica-text = { $held ->
    [true] A follower that stays behind for replica.lag.time.max.ms is removed from the ISR.
   *[false] A follower can join the ISR once it reaches the high watermark.
}
narration-retention = You expired the records below offset { $below } in { $name } on { NODE($node) }.
narration-retention-text = A broker only deletes records below its high watermark. The remaining records keep their
    offsets.
narration-configure = You set { AND($settings) } for { NODE($node) }.
narration-configure-text = The change takes effect the next time the process reads the setting.
narration-rule = { $on ->
    [true] The rule { $rule } is back on.
   *[false] You switched off the rule { $rule }.
}
narration-rule-text = { $on ->
    [true] Any damage done while it was off remains.
   *[false] The cluster no longer behaves like Kafka. Watch for what the rule was preventing.
}

## A member of the group $name

narration-no-coordinator = Group { $name } has no coordinator yet.
narration-no-coordinator-text = { $stored_in ->
    [none] The coordinator is the leader of a partition of __consumer_offsets, and that topic has to be created first.
   *[other] The coordinator is the leader of { $stored_in }.
}
narration-silent-member = { $silence ->
    [down] { SUBJECT($node) } is down, but is still a member of its group.
    [paused] { SUBJECT($node) } is paused, but is still a member of its group.
    [not-polling] { SUBJECT($node) } has stopped polling, but is still a member of its group.
   *[other] { SUBJECT($node) } is still a member of its group.
}
narration-silent-member-text = { $silence ->
    [not-polling] The member keeps its partitions until max.poll.interval.ms has passed.
    [down] The member keeps its partitions until its session expires.
    [paused] The member keeps its partitions until its session expires.
   *[other] The member keeps its partitions in the meantime.
}
narration-rebalance = Group { $name } is rebalancing.
narration-rebalance-text = { $protocol ->
    [classic] Every member gives up its partitions and rejoins the group.
   *[consumer] A partition moves once its previous owner has released it. Consumers keep reading the other partitions.
}
narration-no-member = { $joins ->
    [true] { SUBJECT($node) } is trying to join group { $name }.
   *[false] { SUBJECT($node) } is no longer in group { $name }.
}
narration-no-member-text = Broker { $coordinator } is the group coordinator. A partition's new owner resumes from the
    committed offset.
narration-spare-member = { SUBJECT($node) } is in the group, but has no partitions to read.
narration-spare-member-text = Each partition has only one owner in a group. An idle member takes over when another one
    leaves.
narration-member-reads = { $many ->
    [true] { SUBJECT($node) } is reading { COUNT($owns) } partitions for group { $name }.
   *[false] { SUBJECT($node) } is reading { AND($owns) } for group { $name }.
}
narration-member-reads-text = The consumer's position advances as it reads, but only the offset it last committed
    survives a crash.

## A transactional producer. $held is the partition whose readers wait for it.

narration-readers-wait = read_committed consumers of { $held } have to wait at its first record
narration-txn-stopped = { $down ->
    [true] { SUBJECT($node) } is down.
   *[false] { SUBJECT($node) } is paused.
}
narration-txn-stopped-text = { $held ->
    [none] None of its transactions is blocking a consumer.
   *[other] Its transaction stays open until it times out or { NODE($node) } returns, and { narration-readers-wait }.
}
narration-txn-exception = { SUBJECT($node) } threw { $exception }.
narration-txn-exception-text = { $state ->
    [fatal-error] The error is fatal, so the application needs a new producer.
    [abortable-error] The producer has to abort the transaction.
   *[other] The error isn't fatal, so the producer can continue.
}
narration-txn-repeat-text = { $method }() timed out and must be retried before any other call.
narration-txn-init = { SUBJECT($node) } is requesting a producer ID from its coordinator.
narration-txn-init-text = This aborts any transaction left open by an earlier producer with the same transactional.id.
narration-txn-open = { SUBJECT($node) } has an open transaction.
narration-txn-open-text = { $held ->
    [none] Send some records, then commit or abort them together.
   *[other] The transaction is replicated like any other write, but { narration-readers-wait }.
}
narration-txn-superseded = { $timed_out ->
    [true] The coordinator has ended the transaction, but { NODE($node) } doesn't know yet.
   *[false] The coordinator has a newer epoch than { NODE($node) }, which doesn't know that yet.
}
narration-txn-superseded-text = { $timed_out ->
    [true] The transaction timed out (transaction.timeout.ms) and was aborted.
   *[false] The epoch was bumped by a timeout, or by another producer with the same transactional.id.
} The producer can no longer commit.
narration-txn-failed = { SUBJECT($node) }'s transaction has failed.
narration-txn-failed-text = It can't be committed.
narration-txn-ending = { SUBJECT($node) } is ending its transaction.
narration-txn-ending-text = The coordinator records the decision first, and then has a marker written to each partition.
narration-txn-committed = The transaction has been committed.
narration-txn-committed-text = { $held ->
    [none] No consumers are blocked.
   *[other] However, read_committed consumers of { $held } still have to wait for an unfinished transaction.
} A commit marker takes up one offset in each partition that the transaction wrote to.
narration-txn-aborted = The transaction has been aborted.
narration-txn-aborted-text = The aborted records stay in the log, but read_committed consumers skip them.
narration-txn-ready = { SUBJECT($node) } is ready.
narration-txn-ready-text = The producer can now begin a transaction.

## The controller quorum

narration-no-majority = The controllers have no majority.
narration-no-majority-text = At least { $majority } of the { $voters } voters must be able to reach each other. Existing
    leaders keep serving clients, but no leader, ISR or topic can change.
narration-only-controller-down = The only controller is down.
narration-only-controller-down-text = Existing leaders keep serving clients, but no leader, ISR or topic can change.
narration-controller-active-again = { SUBJECT($node) } is active again.
narration-only-controller-text = As the only voter, it commits each change on its own.
narration-controller-active = { SUBJECT($node) } is the active controller in epoch { $epoch }.
narration-controller-active-text = { COUNT($nodes) ->
    [0] The other controllers replicate its metadata log if they can reach it.
   *[other] The quorum keeps working without { NODE($nodes) }.
} A change is committed once { $majority } of the { $voters } voters have it.
narration-won = { SUBJECT($node) } has won the election for epoch { $epoch }.
narration-won-text = It becomes active once a majority has replicated the record of its election.
narration-candidate = { SUBJECT($node) } is requesting votes in epoch { $epoch }.
narration-candidate-text = It needs { $majority ->
    [one] { $majority } vote
   *[other] { $majority } votes
}, including its own. Voters reject a candidate whose log is behind theirs.
narration-prospective = { SUBJECT($node) } is asking whether the others would vote for it.
narration-prospective-text = This pre-vote doesn't change anything yet. Voters that are still in contact with a leader
    reject it.
narration-no-commit = No controller can commit a change yet.
narration-no-commit-text = Voters that lose contact with the leader elect a new one. Meanwhile, brokers keep serving
    clients.
narration-process-halted = { SUBJECT($node) } has halted.
narration-process-halted-why = The process exited because { halt-cause }.
