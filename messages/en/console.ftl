### What the fields and lines of a tool's output mean. $kind is a field's name as Kafka prints it, or a kind of line.
### $value is the field's value, and $first the first item of that.

console-offset = Offset { $offset } in partition { $partition } of { $topic }. With --time latest, this is the high
    watermark, and the records below it can be read. With --time earliest, it is the log start offset.
console-meaning = { $kind ->
    [Topic] The topic's name, { $value }.
    [TopicId] A random ID assigned when the topic was created. Deleting and recreating a topic gives it a new ID.
    [PartitionCount] The number of partitions ({ $value }). They are numbered from 0.
    [ReplicationFactor] The number of replicas of the first partition ({ $value }), not counting any that are still
        being added.
    [Configs] { $value ->
        [none] All of this topic's settings are at Kafka's defaults.
       *[other] Settings that differ from Kafka's defaults, whether they were set on the topic or cluster-wide.
    }
    [Partition] Partition { $value } of the topic. Each partition is one ordered log.
    [Leader] { $value ->
        [none] The partition has no leader, so it is offline. It can't be written or read until an eligible replica
            returns.
       *[other] Broker { $value } is the leader and handles all writes. This is the controller's view, and brokers may
            learn about it later.
    }
    [Replicas] The brokers assigned to the partition ({ $value }), including any that are down. The first one, broker
        { $first }, is the preferred leader.
    [Isr] { $value ->
        [none] No replica is in sync.
       *[other] The in-sync replicas ({ $value }). Writes with acks=all wait for them, and the next leader is chosen
            from among them. A follower stays in the list until it has lagged for replica.lag.time.max.ms, or until its
            broker is fenced or shuts down.
    }
    [Elr] { $value ->
        [none] There are no eligible leader replicas, which means no replica outside the ISR is known to have every
            committed record.
       *[other] The eligible leader replicas ({ $value }), which left the ISR when it fell below min.insync.replicas.
            The controller trusts them to have every committed record, and elects one if no ISR member is available.
    }
    [LastKnownElr] { $value ->
        [none] No last known leader is recorded.
       *[other] Broker { $value } was the last leader before the partition went offline. It can be elected again when
            the ISR and ELR are both empty, even though it may be missing committed records.
    }
    [Adding-Replicas] The replicas being added by a reassignment ({ $value }). They join the ISR once they catch up.
    [Removing-Replicas] The replicas being removed by a reassignment ({ $value }). They are deleted once the new
        replicas are in the ISR.
    [offset-skipped] The leader returned no offset. The tool continues with the other partitions.
    [elected] The controller has elected a new leader for these partitions. Brokers learn about it from the metadata
        log.
    [already-elected] These partitions already have the requested leader.
    [election-failed] The controller found no eligible replica.
    [exception] The first line of a stack trace. The frames are omitted here.
    [elections-failed] The tool exits with an error if any election failed.
    [plan] A reassignment plan. It lists the brokers for each partition, starting with the preferred leader. “any” lets
        the broker choose the log directory.
    [rollback] The plan above is the current assignment. Executing it would undo the reassignment.
    [move-started] The controller has recorded the new replicas, which now fetch like any other follower. Once they are
        all in the ISR, the old replicas are removed.
    [move-cancelled] The replicas that were being added are removed. The others stay, in the order set by the
        reassignment.
    [move-in-progress] One of the new replicas is not in the ISR yet.
    [move-completed] The replicas match the plan and are in the same order.
    [no-move] No reassignment is running, and the replicas don't match the plan.
    [throttles] The tool removes the reassignment's throttles from the brokers and topics.
    [move] A partition that is being reassigned. The line lists its current and future replicas together, followed by
        the ones being added and the ones being removed.
    [created] The controller has recorded the topic. Brokers learn about it from the metadata log.
    [metric-names] In metric names, both characters become underscores.
    [retry] The producer is retrying a batch. The application is not notified.
    [send-failed] A send failed permanently, and the tool continues. The record may still have been stored.
    [unknown-broker] No live broker has this ID, so the tool didn't send a request.
    [no-directory-moves] This line only refers to moves between a broker's log directories. None of these replicas is
        making such a move, so there is none to cancel.
    [error] The request timed out, or was rejected by the tool or the controller.
   *[other] { "" }
}
