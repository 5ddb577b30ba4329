### Texts for the controller quorum on the stage, where each batch of the metadata log is drawn as a cell.

controllers = controllers
log = metadata log
state = { $state ->
    [active] { $majority } of { $voters } must agree
    [electing] election ahead
   *[no-majority] no majority
}
whyState = Why? The state of the controllers
batchDescription = { $state ->
    [diverges] { OFFSETS($offset, $records) }, epoch { $epoch }: { $change }; will be cut
    [committed] { OFFSETS($offset, $records) }, epoch { $epoch }: { $change }; committed
    [uncommitted] { OFFSETS($offset, $records) }, epoch { $epoch }: { $change }; not known to be committed
   *[other] { OFFSETS($offset, $records) }, epoch { $epoch }: { $change }
}
emptyBatch = empty
logEnd = log ends at { $offset }
uncommitted = { $count ->
    [1] { $count } record not committed
   *[other] { $count } records not committed
}
cutOff = cut off from { $names }
isolated = cut off

# For each kind of metadata change: the two lines on its cell, and a description. `subject` is the topic, process or
# ISR that it names.
firstLine = { $change ->
    [elected] new
    [voters] voters
    [registered] { $subject }
    [unregistered] { $subject }
    [disks] { $subject }
    [fenced] { $subject }
    [unfenced] { $subject }
    [stopping] { $subject }
    [topic] topic
    [deleted] delete
    [leader] { $subject }
    [isr] in sync
    [replicas] assign
    [config] setting
   *[producer-ids] producer
}
secondLine = { $change ->
    [elected] leader
    [voters] { $subject }
    [registered] starts
    [unregistered] removed
    [disks] disk
    [fenced] gone
    [unfenced] ready
    [stopping] stops
    [topic] { $subject }
    [deleted] { $subject }
    [leader] leads
    [isr] { $subject }
    [replicas] { $subject }
    [config] changed
   *[producer-ids] ids
}
change = { $change ->
    [elected] { $subject } leads the quorum
    [voters] the voters are { $subject }
    [registered] { $subject } is registered
    [unregistered] { $subject } is unregistered
    [disks] a log directory of { $subject } has failed
    [fenced] { $subject } is fenced
    [unfenced] { $subject } is unfenced
    [stopping] { $subject } is in controlled shutdown
    [topic] topic { $subject } is created
    [deleted] topic { $subject } is deleted
    [leader] a partition's leader is { $subject }
    [isr] a partition's ISR is { $subject }
    [replicas] replicas of { $subject } are assigned
    [config] a setting changes
   *[producer-ids] { $subject } gets a block of producer ids
}

# A controller's role, in two or three words. A leader that has been replaced or has no majority "acts as leader".
role = { $role ->
    [leader] { $isActive ->
        [true] ★ active
       *[false] ☆ acts as leader
    }
    [follower] follows
    [observer] observer
    [prospective] seeks votes
    [candidate] { $votes } of { $majority } votes
    [resigned] stepped down
   *[unattached] { $hasVoted ->
        [true] has voted
       *[false] has no leader
    }
}

# On a broker that runs in the same process as a controller.
sameNode = one node with { NODE($node) }
