### What the stage draws only for some clusters, or on request. These labels load on demand.

## Texts of Internals, an optional layer on the stage that shows offsets, metadata lag and all messages in Kafka's own
## terms.

title = Internals
messagesHeading = In flight or parked
noMessages = nothing
more = and { $count } more
logEnd = LEO { $offset }
lastStable = LSO { $offset }
logStart = starts at { $offset }
notHeardYet = leader has not heard from it

# `micros` is the time since the follower was last caught up.
followerLag = lag { DURATION($micros) }
highWatermarkWaitsFor = { COUNT($ids) ->
    [0] no follower holds HW back
    [1] HW waiting on broker { $ids }
   *[other] HW waiting on brokers { $ids }
}
highWatermarkWaitsForIsr = HW held: under min ISR

# Labels for the active controller, and for how far each broker has read the metadata log.
active = active
metadata = metadata
metadataOffset = offset { $offset }
metadataBehind = metadata −{ $count }
everyBrokerHasMetadata = all running brokers are up to date
brokerBehind = { $count ->
    [1] broker { $id } is { $count } record behind
   *[other] broker { $id } is { $count } records behind
}
elr = ELR { $ids }
minInsync = min.insync.replicas { $count }

# Labels for a producer's counts of records, a consumer's position and lag, parked requests and connections.
sent = sent { $count }
acknowledged = acked { $count }
failed = failed { $count }
waiting = { $count } in accumulator
inFlight = { $count } in flight
position = { $offset ->
    [none] position unknown
   *[other] position { $offset }
}
lag = lag { $lag }
waitedFor = { $request } ({ DURATION($micros) } so far)
connectionState = { $from } → { $to } { $state }

## Racks, network splits, bandwidth and disk space on the stage. Sizes and rates arrive as text, such as "1.25 MB".

rackState =
    .up = { "" }
    .partly-down = partly down
    .down = down
isolated = cut off
controls =
    .crash = Crash
    .start = Start
    .isolate = Cut off
    .heal = Heal
moreActions = More actions
split = split
splitDescription = Network split between { $one } and { $other }
resources =
    .networkIn = network in
    .networkOut = network out
    .disk = disk speed
    .both = bandwidth

# `name` is one of `resources`. `replication`, `clients` and `used` are % of `limit`.
idle = { $name } { $limit }/s, idle
inUse = { $name } { $limit }/s: replication { $replication } %, clients { $clients } %
    .short = { $name } { $limit }/s: { $used } % used
throttle = replication throttled to { $rate }/s
    .short = throttle { $rate }/s

# `name` is a log directory, or `disk` for a broker's only one.
disk = disk
diskUse = { $name }: { $used } of { $capacity }
    .short = { $name } { $percent } %
    .shorter = { $percent } %
diskFailed = { $why ->
    [full] ✕ { $name } is full
   *[broken] ✕ { $name } has failed
}
    .short = ✕ { $name }
    .shorter = ✕
recovery = recovering its log: { $bytes } to read, { DURATION($micros) } left
    .short = recovering, { DURATION($micros) } left
sizeOfEach = { $size } each
behind = { $bytes } behind
notCatchingUp = not catching up
noRack = no rack
timeLeft = { DURATION($micros) } left
written = written { $rate }/s
copied = copied { $rate }/s
throttledTo = throttled to { $rate }/s
    .short = throttle { $rate }/s
cleanedCell = gone
tombstoneCell = null
undeleted = deleted, but still here

## Texts for the controller quorum on the stage, where each batch of the metadata log is drawn as a cell.

controllers = controllers
log = metadata log
quorumState = { $state ->
    [active] { $majority } of { $voters } must agree
    [electing] election pending
   *[no-majority] no majority
}
whyState = Why? The state of the controllers
batchDescription = { $state ->
    [diverges] { OFFSETS($offset, $records) }, epoch { $epoch }: { $change }; will be truncated
    [committed] { OFFSETS($offset, $records) }, epoch { $epoch }: { $change }; committed
    [uncommitted] { OFFSETS($offset, $records) }, epoch { $epoch }: { $change }; not known to be committed
   *[other] { OFFSETS($offset, $records) }, epoch { $epoch }: { $change }
}
emptyBatch = empty
metadataLogEnd = log ends at { $offset }
uncommitted = { $count ->
    [1] { $count } record not committed
   *[other] { $count } records not committed
}
cutOff = cut off from { $names }
voterIsolated = cut off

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
    [elected] { $subject } becomes the quorum leader
    [voters] the voters are { $subject }
    [registered] { $subject } is registered
    [unregistered] { $subject } is unregistered
    [disks] a log directory on { $subject } has failed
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
    [follower] follower
    [observer] observer
    [prospective] seeking votes
    [candidate] { $votes } of { $majority } votes
    [resigned] stepped down
   *[unattached] { $hasVoted ->
        [true] has voted
       *[false] no leader
    }
}

controllersDown = { $count } of { $of } down

# On a broker that runs in the same process as a controller.
sameNode = same node as { NODE($node) }
    .short = + { NODE($node) }

## Consumer groups on the stage. A saved offset is what Kafka calls a committed offset.

members = { $count ->
    [1] { $count } member
   *[other] { $count } members
}
name = group { $name }
groupLag = { $lag ->
    [none] lag unknown
   *[other] lag { $lag }
}
epochLabel = { $protocol ->
    [classic] generation { $epoch }
   *[other] group epoch { $epoch }
}
whyLag = Why? The lag of group { $name }
coordinator = { $coordinator ->
    [none] no coordinator
   *[other] { $loading ->
        [true] broker { $coordinator } loading
       *[false] coordinator: broker { $coordinator }
    }
}
addMember = Add a member

saved = { $group } saved { $offset }
    .short = saved { $offset }
savedWithLag = { $group } saved { $offset }, lag { $lag }
    .short = saved { $offset }, lag { $lag }
    .shorter = lag { $lag }
coordinatorRole = coordinator
pending = { $offset } if the transaction commits
    .short = pending { $offset }
nothingSaved = nothing saved
noMembers = no members
rebalancing = rebalancing

# The lines on a member's box. It reads some partitions, and the coordinator thinks that it holds some.
reads = reads { $partitions }
holds = holds { $partitions }
doesNotPoll = not polling
hasNoPartition = no partitions
notAMember = not a member
partitionCount = { $count ->
    [1] { $count } partition
   *[other] { $count } partitions
}

# What a record of a coordinator holds.
recordKinds =
    .empty = empty
    .open = open
    .commit = commit
    .abort = abort
    .done = done
    .delete = delete
    .group = group
savedAt = at { $offset }

## Transactions on the stage.

transactionState =
    .initializing = initializing
    .ready = no transaction
    .in-transaction = transaction open
    .committing = committing
    .aborting = aborting
    .abortable-error = must abort
    .fatal-error = fatal error
buttons =
    .begin = Begin
    .commit = Commit
    .abort = Abort
buttonLabel = { $verb }: transaction of { $node }

# Names the producer whose open transaction holds back the last stable offset.
lastStableLabels = { $isHanging ->
    [true] last stable offset: hanging, from { $who }
   *[false] last stable offset: held by { $who }
}
    .short = { $isHanging ->
        [true] last stable: hanging, from { $who }
       *[false] last stable: held by { $who }
    }
    .shorter = { $isHanging ->
        [true] hanging, from { $who }
       *[false] held by { $who }
    }

# The labels below a record's offset.
openCell = open
commitCell = commit
    .short = ✓
abortCell = abort
    .short = ✕

producerId = producer { $id }
safeToReadEnds = safe to read up to here · { $label }

## Labels for the messages of the quorum and of coordinators, in everyday words. The inspector shows Kafka's fields.

# By API name. An empty text means no label.
requests =
    .FindCoordinator = who coordinates?
    .JoinGroup = join
    .SyncGroup = my partitions?
    .Heartbeat = heartbeat
    .ConsumerGroupHeartbeat = heartbeat
    .LeaveGroup = leave
    .OffsetCommit = save my offsets
    .OffsetFetch = what is saved?
    .TxnOffsetCommit = offsets
    .AddPartitionsToTxn = add to the transaction
    .AddOffsetsToTxn = add the group
    .EndTxn = end the transaction
    .WriteTxnMarkers = write the marker
responses =
    .FindCoordinator = this broker
    .JoinGroup = joined
    .SyncGroup = assignment
    .Heartbeat = { "" }
    .ConsumerGroupHeartbeat = assignment
    .LeaveGroup = left
    .OffsetCommit = offsets saved
    .OffsetFetch = saved offsets
    .TxnOffsetCommit = pending
    .AddPartitionsToTxn = added
    .AddOffsetsToTxn = added
    .EndTxn = decided
    .WriteTxnMarkers = marker written
vote = { $isPreVote ->
    [true] would you vote for me?
   *[false] vote for me
}
voteAnswer = { $isGranted ->
    [true] yes
   *[false] no
}
fetch = fetch { $offset }
diverging = truncate
metadataRequest = metadata
