### Texts on the stage. They have little space, so some use an everyday word for a term of Kafka. A verb is the label of
### an action button, and a link is the connection between two processes.

stage = The cluster: a row for each broker, a column for each partition
noTopic = no topic
deleted = deleted
createdAgain = recreated
filesStay = any old files remain on disk
morePartitions = +{ $count }
showPartition = Show { $name }
isr = { COUNT($ids) ->
    [0] in sync (ISR): none
    [1] in sync (ISR): broker { $ids }
   *[other] in sync (ISR): brokers { $ids }
}

# These follow the members of the ISR. `needed` is min.insync.replicas.
tooFew = too few, minimum { $needed }
    .short = too few
needs = minimum { $needed }
    .short = min { $needed }
later = { DURATION($micros) } later
verbs =
    .crash = Crash
    .start = Start it again
    .resume = Resume
    .reconnect = Reconnect
    .release = Release
    .repair = Repair disk
    .restore = Restore speed
# A broker's buttons, where there is little room.
shortVerbs =
    .crash = Crash
    .start = Start
    .resume = Run
    .reconnect = Heal
    .restore = Fix
verbOn = { $verb }: { NODE($node) }
others = Stop, pause, power loss and more: { NODE($node) }
topic = Topic { $name }
links =
    .cut = cut off from { $peers }
    .held = held link to { $peers }
    .slow = slow link to { $peers }
    .cutOneWay = no route to { $peers }
linksBriefly =
    .cut = cut link
    .held = held link
    .slow = slow link
leader = ★ leader
    .short = ★

# The broker is down, but the controller still lists it as the leader.
stillNamed = still listed as leader
named = still leader
leaderInOldEpoch = ★ leader, still in epoch { $epoch }
down = down

# These take the place of a replica's role while an election is in sight.
canLead = can lead
canLeadInSync = in sync: can lead
canLeadOnReturn = can lead once it’s back
    .short = on return
# The controller doesn’t know yet that the broker is down or paused.
mayBeElected = may still be elected
    .short = electable
lastKnownLeader = last known leader
    .short = led last
cannotLead = can’t lead
preferredLeader = preferred leader
    .short = preferred
# The time until the controller next moves leadership back to preferred replicas.
leadsIn = leads at the next check, in { $seconds } s
    .short = leads in { $seconds } s
    .shorter = in { $seconds } s
noRebalancing = automatic rebalancing is off
    .short = no rebalancing

# By how the process ended. `halted` (its disk is full) gives no reason, because the disk’s box shows it.
downBy =
    .stopped = down: stopped
    .crashed = down: crashed
    .power-lost = down: no power
    .disk-lost = down: disk lost
    .halted = down
unregistered = not registered
diskFailed = disk failed
membership =
    .in = in sync
    .out = not in sync
    .joining = proposed for the ISR
    .leaving = ISR removal proposed
joined = back in sync
leaderUnaware = leader unaware
beingWritten = being written
stillInIsr = still in the ISR
notAwaited = leader is not waiting for it
lastEpoch = log ends in epoch { $epoch }
eligible = eligible (ELR)
eligibleButCrashed = in ELR, but crashed
notEligible = not eligible
ledLast = last known leader
writeDelay = { DURATION($micros) } per write
linkDelay = link +{ DURATION($micros) }
logStart = deleted before { $offset }

endsOutOfSight = ← its log ends at { $offset }

# A follower's log end offset, as its leader last saw it. The second is for an offset beyond the end of its log.
leaderKnows = leader saw offset { $offset }
leaderOverestimates = leader still assumes offset { $offset }
sequence = #{ $number }

# Introduces a record's visible text within its accessible name, so that users of voice control can say what they
# see.
shownAs = shown as
lost = lost
diverges = will be truncated
    .short = will be cut

# The leader has the same records, because their producer has retried.
sentAgain = resent, so will be truncated
    .short = resent

# With a rule of Kafka switched off, a diverged tail may stay.
differs = differs
reused = lost: offset { $offset } was reused
behind = { $records ->
    [1] { $records } record behind
   *[other] { $records } records behind
}
behindBriefly = { $records } behind
fetch = fetching offset { $offset }
    .short = fetch { $offset }
# On a fetch request, and in a slot that is too small for `fetch`. It has room for three or four characters.
asksFor = { $offset }?
fetching = fetching
fetchUnanswered = no response to its fetch
    .short = no response
fetchesWait = { $count ->
    [1] 1 fetch waiting
   *[other] { $count } fetches waiting
}
    .short = { $count } waiting
fetchHeld = fetch held
answerHeld = response held
oldAnswerHeld = old response held
refused = rejected
ackWaits = ack waiting for replicas
    .short = ack waits

# Countdowns, in whole seconds.
session = session ends in { $seconds } s
    .short = session: { $seconds } s
    .shorter = { $seconds } s
lagTime = lag limit in { $seconds } s
    .short = lag limit: { $seconds } s
    .shorter = { $seconds } s

# The follower stays in the ISR until the leader's next check.
lagTimeOver = over the lag limit
controller = controller
metrics = metrics
producer = producer
consumer = consumer
readsFrom = reads from broker { $broker }
    .short = from broker { $broker }
took = { $result } in { DURATION($micros) }

withAcks = { $result } with acks={ $acks }
hasRead = has read
told =
    .waiting = waiting
    .retrying = retrying
    .written = ✓ written
    .sent = sent
    .failed = ✕ failed
    .unknown = no response
failedEarlier = ✕ failed earlier
resultAndFate = { $result }, { $fate }

# What became of a record: `toldMark` follows the result that its producer got, `readMark` a record that was read.
toldMark =
    .lost = but lost
    .duplicate = twice
    .reordered = out of order
    .stored = but stored
    .missed = { "" }
readMark =
    .lost = lost later
    .duplicate = again
    .reordered = out of order
    .missed = never seen
    .stored = { "" }
send = Send a record
keepSending = Keep sending
keepSendingHint = Sends a steady stream of records, with keys that spread them across the partitions. The simulation
    then runs in real time.
sendingRate = Keep sending: records per second
byKey = spreads records by key
    .short = → by key
spreadByKey = Spread records by key
addTopic = + topic
addBroker = + broker
loseAnswer = Lose the response
loseAnswerHint = Sends a record and drops the leader’s response on its way back
skipped = skipped { $count }
readAgain = read { $count } again

# The time beside each choice of acks has room for about seven letters.
noWait = no wait
inSeconds = { $seconds } s
waitingFor = { $seconds } s…
oldestWaiting = The oldest record has been waiting for { $seconds } s.
medianAckTime = Median time from send to acknowledgement: { DURATION($micros) }.
lastAckTime = The last record waited { DURATION($micros) } for its result.
# These take the place of those times while the ISR is below its minimum. They have room for eight letters.
admission =
    .accepted = accepted
    .rejected = rejected
aboutAdmission =
    .accepted = Accepted, but since Kafka 3.7 consumers can’t read it until enough replicas are in sync.
    .rejected = Rejected: too few replicas are in sync.
# Stands above the times. It has room for about nine letters.
ackTimeKind =
    .last = last wait
    .median = median
    .oldest = so far
scale = The network is slow, but Kafka’s timeouts are real.
# The same on a narrow page, which has no heading above the times.
scaleOfTimes =
    .last = Last ack times, on a slow network.
    .median = Median ack times, on a slow network.
    .oldest = Above: the wait for an ack so far.
waitFor = Each send waits for
acks =
    .none = nobody
    .leader = the leader
    .all = all in sync
why = Why?
whyOutage = Why the outage?

# The topic's switch, and its mark until the controller has the new value.
uncleanElection = Unclean leader election
isPending = pending

# The pairs of buttons that lower and raise a topic's numbers.
stepperUnits =
    .partitions = { $count ->
        [1] partition
       *[other] partitions
    }
    .copies = { $count ->
        [1] replica
       *[other] replicas
    }
    .minIsr = must be in sync
stepperLess =
    .partitions = Fewer partitions (starts over)
    .copies = Fewer replicas
    .minIsr = Lower min.insync.replicas
stepperMore =
    .partitions = More partitions
    .copies = More replicas
    .minIsr = Raise min.insync.replicas

# These replace a role that does not fit.
shortRoles =
    .leaderInOldEpoch = ★ leader
    .believes-to-lead = stale leader
    .unaware = elected
    .follows-in-other-epoch = follower
    .offline = offline
writtenOnTry = ✓ written, { $attempts } tries

# What a press on a fetch arrow offers.
linkVerbs =
    .slow = Slow it down
    .cut = Cut it
    .heal = Heal it

# The name of the ISR, before its members.
inSync = in sync (ISR)
    .short = ISR
emptyIsr = empty
# These two stand before the replicas that are outside the ISR.
outOfIsr = out
elr = ELR

# The label of the water. `lastWatermark` replaces it while no leader acts, and `safeToRead` if it has the space.
watermark = high watermark { $offset }
    .short = HW { $offset }
ownWatermark = its own high watermark: { $offset }
    .short = high watermark { $offset }
offset = offset { $offset }
partition = partition { $number }
position = { $node } reads { $offset } next
    .short = { $node } at { $offset }
inPartition = { $words }, in { $partition }

# The band below records, while the caption is about disks.
onDisk = flushed to disk
    .short = on disk
    .shorter = disk
inMemory = in memory only
    .short = memory
    .shorter = RAM
onlyCopy = the only copy
# A note that can't stand at its record names it.
onlyCopyOf = the only copy of { $name }
    .short = only copy: { $name }
ofRecord = { $name }: { $note }
# Until the first action, beside the leader's log and the first follower's.
leaderTakesWrites = The leader takes every write
followersFetch = Followers fetch from it
justCut = truncated
    .short = cut
neverFlushed = never reached the disk
    .short = gone
goneWithDisk = gone with the disk
    .short = gone

# The callout, which points at the subject of the headline. `limit` is replica.lag.time.max.ms, and `needed` is
# min.insync.replicas. With acks=0 nothing is acknowledged, so a record is only "sent".
calloutCommitted = Every in-sync replica has it
    .short = All in sync have it
calloutOnlyCopy = The only copy
calloutLastCopy = The only copy: will be truncated
    .short = Will be truncated
calloutAcknowledgedButLost = Acknowledged, but lost
calloutSentButLost = Sent, but lost
calloutLagged = Not caught up for { DURATION($limit) }: out of the ISR
    .short = Lagged: out of the ISR
calloutRejected = Rejected: { $inSync } in sync, at least { $needed } needed
    .short = Rejected: { $inSync } in sync, needs { $needed }
    .shorter = Rejected: ISR { $inSync }, min { $needed }

# A follower whose log diverges asks, and the leader answers.
ownEpochEnds = my epoch { $epoch } ends before offset { $offset }
    .short = my epoch { $epoch } ends before { $offset }
epochEnds = epoch { $epoch } ends before offset { $offset }
    .short = epoch { $epoch } ends before { $offset }
leaderChanged = the leader has changed
    .short = new leader
heartbeats = ♡ heartbeats OK
    .short = ♡
consumerLag = consumer lag { $lag }
    .short = consumer: { $lag }
replicationLag = replication lag { $lag } (broker { $broker })
    .short = replication lag { $lag }
requestHeld = request held
refusedTimes = { $attempts ->
    [1] ↩ rejected
   *[other] ↩ rejected, { $attempts } tries
}

# What a message says, at its sender.
saysTo = to { $receivers }: { $words }
inTransit = { $size } in transit
brokerLeads = broker { $broker } leads

# The controller's card. Brokers are listed by their `ids` if `isListed`, and otherwise counted.
inEpoch = { $decision }, epoch { $epoch }
heartbeatsFrom = { $count ->
    [0] no heartbeats
   *[other] { $isListed ->
        [true] heartbeats: { $ids }
       *[false] heartbeats: { $count } brokers
    }
}
# Before a bar for each broker, which shows what is left of its session.
sessions = heartbeats
    .short = ♡
silentFor = broker { $broker } is silent: its session ends in { $seconds } s
    .short = broker { $broker } session: { $seconds } s
    .shorter = broker { $broker }: { $seconds } s left
silent = { $count ->
    [1] broker { $ids } is silent
   *[other] { $isListed ->
        [true] brokers { $ids } are silent
       *[false] { $count } brokers are silent
    }
}
fenced = { $count ->
    [1] broker { $ids } is fenced
   *[other] { $isListed ->
        [true] brokers { $ids } fenced
       *[false] { $count } brokers fenced
    }
}

hasReadNothing = nothing read yet
tally =
    .safe = safe
    .waiting = waiting
    .atRisk = at risk
    .lost = lost
    .open = open
    .aborted = aborted
    .failed = failed
    .twice = twice
# `tally.lost` after a number, for languages that inflect it.
lostAfterCount = { $count ->
    [one] lost
   *[other] lost
}
counted = { $count } { $what }

# The button that opens the steppers.
topicSettings = { $copies ->
    [1] 1 replica · { $needed } must be in sync ▾
   *[other] { $copies } replicas · { $needed } must be in sync ▾
}
    .short = { $copies ->
        [1] 1 replica · settings ▾
       *[other] { $copies } replicas · settings ▾
    }
    .shorter = Topic settings ▾
settings = settings ▾
moreActions = More actions …
moreWaysToSend = More ways to send
writeRecord = Choose key and value …
sendTo = Switch to { $partition }

# Shows the buttons of free play on a story's stage.
takeOver = Take over
takeOverHint = Shows the buttons for crashing brokers and sending records

# The name of a figure's slider, and what stands beside it until it is moved.
figureTime = Time
figureHint = Drag →
# In place of a caption whose moment has passed.
figureBetween = Coming up: { $headline }
lastWatermark = high watermark was { $offset }
    .short = HW was { $offset }
safeToRead = committed: safe to read · high watermark { $offset }
# After an election, the new leader starts with the high watermark that it had as a follower.
watermarkDip = high watermark { $offset }: down from { $fellFrom } until the followers fetch
    .short = high watermark { $offset }, down from { $fellFrom }

# Above a tally that also counts the records of other cards.
allProducers = all producers

# These count what is not drawn.
more = +{ $count } more
    .short = +{ $count }
moreBrokers = { $count ->
    [1] +1 broker
   *[other] +{ $count } brokers
}
# Follows `moreBrokers`.
inTrouble = { $brokers }, { $count } in trouble
memberCount = { $count ->
    [1] 1 member
   *[other] { $count } members
}
earlierRecords = +{ $count } earlier
readBeforeDeletion = { $count } before the deletion
readElsewhere = { $count } from other partitions
toPartition = sends to { $partition }
    .short = → { $partition }
folded = { $count ->
    [1] 1 record not shown
   *[other] { $count } records not shown
}

# Below the number in a fold whose records compaction has removed.
removed = gone
removedRecords = { $count ->
    [1] Compaction removed 1 record
   *[other] Compaction removed { $count } records
}

# In the place of a record that a log lacks, although it has later ones.
hole = hole
    .short = ∅

## Labels for requests and responses on the stage, in everyday words. The inspector shows Kafka's names.

# By API name. An empty text means no label.
requests =
    .AlterPartition = change the ISR
    .AlterPartitionReassignments = move the partition
    .ApiVersions = hello
    .BeginQuorumEpoch = I lead
    .BrokerHeartbeat = heartbeat
    .BrokerRegistration = I have started
    .EndQuorumEpoch = I step down
    .AllocateProducerIds = I need producer ids
    .InitProducerId = I need a producer id
    .ListOffsets = which offset?
    .Metadata = who leads?
    .OffsetForLeaderEpoch = where did my epoch end?
responses =
    .AlterPartition = ISR changed
    .AlterPartitionReassignments = accepted
    .ApiVersions = hello
    .BeginQuorumEpoch = { "" }
    .BrokerHeartbeat = { "" }
    .BrokerRegistration = registered
    .EndQuorumEpoch = { "" }
    .AllocateProducerIds = producer ids
    .InitProducerId = producer id
    .ListOffsets = this offset
    .Metadata = the leaders
    .OffsetForLeaderEpoch = at this offset

# The response of any other API.
answer = response
