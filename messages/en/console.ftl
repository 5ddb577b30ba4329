### What the fields and lines of a tool's output mean. $kind is a field's name as Kafka prints it, or a kind of line.
### $value is the field's value, and $first the first item of that.

console-offset = Offset { $offset } in partition { $partition } of { $topic }. With --time latest it is the high watermark:
    records below it can be read. With --time earliest it is the start of the log.
console-meaning = { $kind ->
    [Topic] The name of the topic, { $value }.
    [TopicId] A random id, assigned when the topic was created. A topic that is deleted and created again gets a new one.
    [PartitionCount] The number of partitions: { $value }. They are numbered from 0.
    [ReplicationFactor] The number of replicas of the first partition: { $value }. Replicas that are still being added do not count.
    [Configs] { $value ->
        [none] No setting of this topic differs from Kafka's defaults.
       *[other] Settings that differ from Kafka's defaults, whether set on the topic or for the whole cluster.
    }
    [Partition] Partition { $value } of the topic: one ordered log.
    [Leader] { $value ->
        [none] No broker leads: the partition is offline. Nobody can write or read until an eligible replica is back.
       *[other] Broker { $value } leads: it takes the writes. This is the controller's metadata; a broker may learn of it later.
    }
    [Replicas] The brokers that the partition is assigned to: { $value }. The first, { $first }, is the preferred leader.
        The list includes brokers that are down.
    [Isr] { $value ->
        [none] No replica is in sync.
       *[other] In-sync replicas: { $value }. acks=all waits for these, and the next leader is one of them. A follower stays
            in the list until it has lagged for replica.lag.time.max.ms, or its broker is fenced or shuts down.
    }
    [Elr] { $value ->
        [none] No eligible leader replicas: no replica outside the ISR is known to hold every committed record.
       *[other] Eligible leader replicas: { $value }. They left the ISR when it fell below min.insync.replicas. They hold
            every committed record, and may lead when no ISR member can.
    }
    [LastKnownElr] { $value ->
        [none] No last known leader is recorded.
       *[other] Broker { $value } was the last leader before the partition went offline. It may lead again when ISR and ELR
            are both empty, although it may lack committed records.
    }
    [Adding-Replicas] Replicas that a reassignment is adding: { $value }. They join the ISR once they have caught up.
    [Removing-Replicas] Replicas that a reassignment is removing: { $value }. They are deleted once the added ones are in the ISR.
    [offset-skipped] The leader returned no offset. The tool continues with the other partitions.
    [elected] The controller has elected a new leader for these partitions. Brokers learn of it from the metadata log.
    [already-elected] These partitions already have the requested leader.
    [election-failed] The controller found no eligible replica.
    [exception] The first line of a stack trace. The frames are omitted here.
    [elections-failed] The tool exits with an error if any election failed.
    [plan] A reassignment plan: the brokers for each partition, the preferred leader first. “any” lets the broker choose the
        log directory.
    [rollback] The plan above is the current assignment. Executing it would undo the move.
    [move-started] The controller has recorded the new replicas. They fetch like any follower; the old ones are removed when
        all new ones are in the ISR.
    [move-cancelled] The added replicas are removed. The others stay, in the order that the reassignment gave them.
    [move-in-progress] An added replica is not in the ISR yet.
    [move-completed] The replicas match the plan, in its order.
    [no-move] No reassignment is running, and the replicas do not match the plan.
    [throttles] The tool removes the move's throttles from the brokers and the topics.
    [move] A partition that is being moved: its current and future replicas, those being added, and those to be removed.
    [created] The controller has recorded the topic. Brokers learn of it from the metadata log.
    [metric-names] In metric names, both characters become underscores.
    [retry] A batch is sent again. The application is not notified.
    [send-failed] A record failed permanently, and the tool continues. The record may still be stored.
    [unknown-broker] No live broker has this id, so the tool sent no request.
    [no-directory-moves] None of these replicas is moving between the log directories of a broker, so there is no such move to cancel.
    [error] The tool or the controller refused the request, or it timed out.
   *[other] { "" }
}
