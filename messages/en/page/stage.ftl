### Texts on the stage. They use everyday words first, with Kafka's term beside them, and have little space. A verb is
### the label of an action button, and a link is the connection between two processes.

stage = The cluster: a row for each broker, a column for each partition
noTopic = no topic
filesStay = any old files stay on its disk
morePartitions = +{ $count }
showPartition = Show { $name }
isr = { COUNT($ids) ->
    [0] in sync (ISR): nobody
    [1] in sync (ISR): broker { $ids }
   *[other] in sync (ISR): brokers { $ids }
}
    .short = { COUNT($ids) ->
        [0] ISR: nobody
        [1] ISR: broker { $ids }
       *[other] ISR: brokers { $ids }
    }
    .shorter = ISR: b{ JOIN($ids, separator: " b") }

# Follows the wording of `isr` of the same length. `needed` is min.insync.replicas.
tooFew = too few, needs { $needed } copies
    .short = too few
    .shorter = too few
needs = needs { $needed }
later = { DURATION($micros) } later
verbs =
    .crash = Crash
    .start = Start it again
    .resume = Resume
verbOn = { $verb }: { NODE($node) }
others = Stop, pause, power loss and more: { NODE($node) }
linkVerbOn = { $verb }: broker { $from } to broker { $to }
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

# The broker is down, but the controller still lists it as the leader.
stillNamed = still named leader
named = named leader
leaderInOldEpoch = ★ leader, still in epoch { $epoch }
down = down

# By how the process ended. `halted` (its disk is full) gives no reason, because the disk gauge shows it.
downBy =
    .stopped = down: stopped
    .crashed = down: crashed
    .power-lost = down: no power
    .disk-lost = down: disk lost
    .halted = down
membership =
    .in = in sync
    .out = not in sync
    .joining = joining the ISR
    .leaving = leaving the ISR
joined = joined the ISR
leaderUnaware = leader unaware
beingWritten = being written
stillInIsr = still in the ISR
notAwaited = the leader does not wait for it
lastEpoch = log ends in epoch { $epoch }
eligible = may lead (ELR)
notEligible = not eligible
ledLast = last known leader
writeDelay = { DURATION($micros) } per write
linkDelay = link +{ DURATION($micros) }
logStart = deleted before { $offset }
copiesInBursts = copies in bursts, { DURATION($micros) } left

# The label of the flag that marks the high watermark.
flag = safe up to here: high watermark
    .short = safe: high watermark
    .shorter = high watermark
flagAt = high watermark { $offset }
endsOutOfSight = ← its log ends at { $offset }
leaderKnows = leader knows { $offset }
sequence = #{ $number }
lastStable = last stable offset

# Introduces a record's visible text within its accessible name, so that users of voice control can say what they
# see.
shownAs = shown as
onlyHere = only here
lost = lost
diverges = will be cut

# With a rule of Kafka switched off, a diverged tail may stay.
differs = differs
truncated = cut
span =
    .lost = { $names } lost
    .duplicate = { $names } twice
    .reordered = { $names } out of order
reused = { $names } lost, offset { $offset } reused
lag = { $node } lag { $records }
behind = { $records ->
    [1] { $records } record behind
   *[other] { $records } records behind
}
fetch = fetch { $offset }
fetchesWait = { $count ->
    [1] 1 fetch waits
   *[other] { $count } fetches wait
}
fetchHeld = fetch held
answerHeld = answer held
oldAnswerHeld = old answer held
refused = refused
ackWaits = ack waits
session = session ends in { $seconds } s
lagTime = lag limit in { $seconds } s

# The follower stays in the ISR until the leader's next check.
lagTimeOver = over the lag limit
controller = controller
producer = producer
producerTo = producer → { $partition }
consumer = consumer
readsFrom = from broker { $broker }
readsNext = { COUNT($positions) ->
    [0] { "" }
   *[other] next offset { $positions }
}
took = { $result } in { DURATION($micros) }

# These two introduce a producer's results (`told`) and the records that a consumer has read.
wasTold = was told
hasRead = has read
told =
    .waiting = waiting
    .retrying = tries again
    .written = ✓ written
    .sent = sent
    .failed = ✕ failed
    .unknown = no answer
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
    .lost = since lost
    .duplicate = again
    .reordered = out of order
    .missed = never seen
    .stored = { "" }
send = Send a record
loseAnswer = Lose the answer
loseAnswerHint = Sends a record, and loses the leader’s answer on its way back
waitFor = and wait for
acks =
    .none = nobody
    .leader = the leader
    .all = all in sync
why = Why?

# The pairs of buttons that lower and raise a topic's numbers.
stepperUnits =
    .partitions = { $count ->
        [1] partition
       *[other] partitions
    }
    .copies = { $count ->
        [1] copy
       *[other] copies
    }
    .minIsr = must be in sync
stepperLess =
    .partitions = Fewer partitions (starts again)
    .copies = Fewer copies
    .minIsr = Lower min.insync.replicas
stepperMore =
    .partitions = More partitions
    .copies = More copies
    .minIsr = Raise min.insync.replicas

# Countdowns, in whole seconds. The first is for when there is no space for words.
seconds = { $seconds } s

# These replace a role that does not fit.
shortRoles =
    .leaderInOldEpoch = ★ leader
    .believes-to-lead = believes it leads
    .unaware = elected
    .follows-in-other-epoch = follower
    .offline = offline
writtenOnTry = ✓ written on try { $attempts }

# The buttons at a follower's fetch arrow.
linkVerbs =
    .slow = slow
    .cut = cut
    .heal = heal
