### The page "Would our settings lose a record?", which searches for the fewest failures that lose a record.

## The question.

introduction = Highwater tries failures on a simulated cluster, and plays the fewest that lose an acknowledged record.
replicationFactor = Replication factor
uncleanElection = Unclean leader election
remove = Remove
paste = Paste a configuration
pasteLabel = Broker, topic and producer properties, or the output of Kafka’s tools. The text stays in this browser.
checkText = Check this text
openFile = Open files
useStage = Use the cluster on the stage
more = Client, version and failures
producerClient = The producer’s client
kafkaVersion = Version of Kafka
allowedFaults = Kinds of failure
kinds =
    .isolate = Network cut
    .crash = Crash
    .power-loss = Power loss
    .lose-disk = Lost disk
kindHints =
    .isolate = Only clients still reach the broker.
    .crash = The process dies. Its data survives.
    .power-loss = Unflushed data is gone.
    .lose-disk = All of the broker’s data is gone.
maxFaults = Failures at most
badParameter = The address has { $given }; valid values are { AND($valid) }.

## The verdict. `$failures` is a list of the phrases of `counted`.

searching = Searching …
progress = { $faults ->
    [0] Trying runs without a failure.
    [1] Trying 1 failure.
   *[other] Trying { $faults } failures.
}
lookingForFix = A record can be lost. Looking for the smallest change that prevents it.
noAnswer = There is no answer.
failed = The search could not be loaded or has failed: { $detail }
counted =
    .isolate = { $count ->
        [1] one network cut
        [2] two network cuts
        [3] three network cuts
       *[other] { $count } network cuts
    }
    .crash = { $count ->
        [1] one crash
        [2] two crashes
        [3] three crashes
       *[other] { $count } crashes
    }
    .power-loss = { $count ->
        [1] one power loss
        [2] two power losses
        [3] three power losses
       *[other] { $count } power losses
    }
    .lose-disk = { $count ->
        [1] one lost disk
        [2] two lost disks
        [3] three lost disks
       *[other] { $count } lost disks
    }
lost = Yes. It takes { $failures }.
recommended = These are the recommended settings.
recommendedAsAssumed = If the assumed values hold, these are the recommended settings.
stillLost = They can still lose a record.
itTakes = It takes { $failures }.
onlyKinds = Only these kinds of failure were tried: { AND($kinds) }.
causes =
    .never-appended = With acks=0 the producer reports success although no leader has appended the record.
    .not-copied = The leader is replaced before its successor has copied the record.
    .deposed-leader = A leader accepts the record before it learns that it has been replaced.
    .unclean-election = An unclean election chooses an out-of-sync replica.
    .last-known-leader = No replica is known to be complete, so the last known leader is elected.
    .unflushed = A broker loses the unflushed record when its power fails.
    .disk-lost = A broker loses the record with its disk.
leadsWithout = Broker { $broker } then leads without the record.
fewest = { $count ->
    [1] No second failure is needed.
   *[other] The search found no way with fewer than { $count } failures.
}
mayBeFewer = Some lines were not understood, so fewer failures may be enough.
notFound = { $most ->
    [1] No loss was found with one failure.
   *[other] No loss was found with up to { $most } failures.
}
asAssumed = That depends on the assumed values below.
noProof = That is not a proof.
someRefuse = These settings can also reject writes: see below.
inconclusive = Unknown. No loss was found, but the lines below may change that.
acceptsNothing = These settings accept no writes, so there was nothing to lose.

## What a paste or the stage has led to.

sources =
    .paste = From your text.
    .stage = From the cluster on the stage.
searchedSettings = { $copies ->
    [1] { $topic }: { $copies } replica, { $settings }
   *[other] { $topic }: { $copies } replicas, { $settings }
}
weakestCombination = This is the weakest of { $count } combinations of settings. The others may need changes too.
linkHolds = The link holds only the form’s settings, which are those of { $topic }.

## The attack.

play = Play the attack
steps = The steps of the attack
acts =
    .send = A record is sent
    .isolate = Broker { $broker } is cut off
    .crash = Broker { $broker } crashes
    .power-loss = Broker { $broker } loses power
    .lose-disk = Broker { $broker } loses its disk
    .start = Broker { $broker } restarts
    .reconnect = Broker { $broker } reconnects
    .wait = The controller reacts
    .await-election = The election timer fires
asGiven = With these settings
withChange = With { AND($changes) }
endsLost = Record lost
endsKept = Record kept
record =
    .unsent = The record has not been sent yet.
    .unacknowledged = Not acknowledged yet.
    .acknowledged = Reported as written.
    .lost = Reported as written, but lost.
holders = { $count ->
    [0] No broker has it.
    [1] Only broker { $brokers } has it.
   *[other] Brokers { AND($brokers) } have it.
}
doomed = The replicas that still have it will truncate it.
open = Open this run
storyTitle = A lost record
keptTitle = The same attack, with other settings

## The fix.

smallestChange = The smallest change that stops it
beyondRecommended = If you need to survive this too
noFix = None of the changes that were tried stops this attack: acks, the minimum ISR, unclean elections, one more
    replica, and flushing every record.
copy = Copy
copied = Copied
selected = Selected
places =
    .acks = In the configuration of every producer that writes to the topic.
    .unclean = In the topic’s configuration, which overrides the cluster’s default.
    .replicas = For kafka-topics --create. An existing topic needs a reassignment (kafka-reassign-partitions).
    .minimum = In the topic’s configuration. First check that every partition has { $value } in-sync replicas, or its
        writes stop at once.
    .flush = In the topic’s configuration.
price = Its price
writesStop = { $down ->
    [1] Writes stop as soon as one broker is down.
   *[other] Writes stop when { $down } of the { $copies } brokers are down.
}
before = Before, it took { $down }.
asBefore = That is unchanged.
costs =
    .acks = Each write waits for every in-sync replica.
    .replicas = Each record is stored on { $value } brokers.
    .flush = Each write waits for the disk. Kafka’s documentation recommends replication instead.
retriesUntil = Here the producer waits for its acknowledgement until step { $step }.
leaderlessUntil = The partition has no leader until step { $step }.
remainingRisk = What can still happen
remaining = { $count ->
    [1] One failure can still lose a record: { $failures }.
   *[other] { $count } failures can still lose a record: { $failures }.
}
applyChange = Check the changed settings

## What was tried.

tried = What was tried
neverAcknowledged = No run got its record acknowledged, so there was nothing to lose.
refusesWrites = With one broker down, writes are rejected.
searchSummary = { $runs ->
    [1] { $runs } run
   *[other] { $runs } runs
} with up to { $most ->
    [1] { $most } failure
   *[other] { $most } failures
} ({ AND($kinds) }), which reached { $states ->
    [1] { $states } different state
   *[other] { $states } different states
}.
method = Each run sends one record. The brokers with a replica fail in any order, before the send or after its
    acknowledgement. The cluster reacts to each failure, and brokers come back in any order.
notTried = Not tried: failures at other moments, single cut links, failures of clients or separate controllers, an
    operator’s commands, and other latencies.
software = The cluster runs Kafka { $kafka } in KRaft mode, and begins with every replica in sync. The producer’s client
    is { $client }.
tryMore = Try up to { $most } failures

## The level of the course in which the user's settings must withstand the search.

levelTitle = Settings that hold
task = Choose settings that lose no acknowledged record with up to three failures: any network cuts, and one lost disk.
    Writes must also go on while any one broker is down.
levelLost = Not yet. A record is lost with { $failures }.
levelRejectsWrites = Not yet. Nothing was lost, but these settings reject writes while one broker is down.
solved = Solved. The search found no loss, and writes go on with one broker down.
closingRemark = With two in-sync replicas at every acknowledgement, one lost disk leaves one that may lead. With crashes
    as well, three failures break these settings too.
tryAllFailures = See that attack
finish = Finish the course
