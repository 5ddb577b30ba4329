### The page "Would our settings lose a record?", which searches for the fewest failures that lose a record.

## The question.

introduction = Highwater injects failures into a simulated cluster and shows the fewest it takes to lose an acknowledged
    record.
replicationFactor = Replication factor
uncleanElection = Unclean leader election
remove = Remove
paste = Paste a configuration
pasteLabel = Broker, topic and producer properties, or the output of Kafka’s tools. The text never leaves this browser.
checkText = Check this text
openFile = Open files
useStage = Use the cluster on the stage
more = Client, version and failures
producerClient = Producer client
kafkaVersion = Kafka version
allowedFaults = Failure types
kinds =
    .isolate = Network cut
    .crash = Crash
    .power-loss = Power loss
    .lose-disk = Lost disk
kindHints =
    .isolate = Only clients can still reach the broker.
    .crash = The process dies, but its data survives.
    .power-loss = Unflushed data is lost.
    .lose-disk = All of the broker’s data is lost.
maxFaults = Maximum failures
badParameter = The URL contains { $given }, but the valid values are { AND($valid) }.

## The verdict. `$failures` is a list of the phrases of `counted`.

searching = Searching …
progress = { $faults ->
    [0] Trying runs with no failures.
    [1] Trying 1 failure.
   *[other] Trying { $faults } failures.
}
lookingForFix = A record can be lost. Looking for the smallest change that prevents it.
noAnswer = No answer is available.
failed = The search failed or could not be loaded: { $detail }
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
lost = Yes. A record is lost after { $failures }.
recommended = These are the recommended settings.
recommendedAsAssumed = If the assumed values are correct, these are the recommended settings.
stillLost = They can still lose a record.
itTakes = It takes { $failures }.
onlyKinds = Only these failure types were tried: { AND($kinds) }.
causes =
    .never-appended = With acks=0, the producer reports success even though no leader has appended the record.
    .not-copied = The leader is replaced before its successor has fetched the record.
    .deposed-leader = A leader accepts the record before it learns that it has been replaced.
    .unclean-election = An unclean election picks an out-of-sync replica.
    .last-known-leader = No replica is known to have the complete log, so the last known leader is elected.
    .unflushed = A broker loses power before it has flushed the record to disk.
    .disk-lost = A broker loses the disk that holds the record.
leadsWithout = That leaves broker { $broker } as the leader, without the record.
fewest = { $count ->
    [1] No second failure is needed.
   *[other] The search found no way to do it with fewer than { $count } failures.
}
mayBeFewer = Some lines could not be parsed, so it may take fewer failures.
notFound = { $most ->
    [1] No loss was found with one failure.
   *[other] No loss was found with up to { $most } failures.
}
asAssumed = This result depends on the assumed values below.
noProof = This is not a proof.
someRefuse = These settings can also cause writes to be rejected (see below).
inconclusive = Unknown. No loss was found, but the lines listed below could change the result.
acceptsNothing = These settings reject every write, so there was nothing to lose.

## What a paste or the stage has led to.

sources =
    .paste = Based on your text.
    .stage = Based on the cluster on the stage.
searchedSettings = { $copies ->
    [1] { $topic }: { $copies } replica, { $settings }
   *[other] { $topic }: { $copies } replicas, { $settings }
}
weakestCombination = This is the weakest of { $count } combinations of settings. The others may need changes too.
linkHolds = The link contains only the settings in the form, which are those of { $topic }.

## The attack.

play = Play the attack
steps = Steps of the attack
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
endsLost = Loses the record
endsKept = Keeps the record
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
keptTitle = The same attack with different settings

## The fix.

smallestChange = The smallest change that stops it
beyondRecommended = If you need to survive this too
noFix = None of the changes tried stops this attack. They covered acks, min.insync.replicas, unclean elections, adding a
    replica, and flushing every record.
copy = Copy
copied = Copied
selected = Selected
places =
    .acks = Set this on every producer that writes to the topic.
    .unclean = Set this on the topic, where it overrides the cluster default.
    .replicas = Pass this to kafka-topics --create. An existing topic needs a reassignment (kafka-reassign-partitions).
    .minimum = Set this on the topic. First check that every partition has { $value } in-sync replicas, or writes to it
        will stop immediately.
    .flush = Set this on the topic.
price = What it costs
writesStop = { $down ->
    [1] Writes stop as soon as one broker is down.
   *[other] Writes stop when { $down } of the { $copies } brokers are down.
}
before = Previously it took { $down }.
asBefore = This is the same as before.
costs =
    .acks = Each write waits for every in-sync replica.
    .replicas = Each record is stored on { $value } brokers.
    .flush = Each write waits for the disk. Kafka’s documentation recommends replication instead.
retriesUntil = In this run, the producer waits until step { $step } for its acknowledgement.
leaderlessUntil = The partition has no leader until step { $step }.
remainingRisk = What can still happen
remaining = { $count ->
    [1] One failure can still lose a record: { $failures }.
   *[other] { $count } failures can still lose a record: { $failures }.
}
applyChange = Check the new settings

## What was tried.

tried = What was tried
neverAcknowledged = The record was never acknowledged in any run, so there was nothing to lose.
refusesWrites = With one broker down, writes are rejected.
searchSummary = { $runs ->
    [1] { $runs } run
   *[other] { $runs } runs
} with up to { $most ->
    [1] { $most } failure
   *[other] { $most } failures
} ({ AND($kinds) }), reaching { $states ->
    [1] { $states } distinct state
   *[other] { $states } distinct states
}.
method = Each run sends one record. The brokers that hold its replicas fail in any order, either before the send or
    after the acknowledgement. The cluster reacts to each failure, and the brokers come back in any order.
notTried = The search does not cover failures at other times, cuts of individual links, failures of clients or dedicated
    controllers, operator commands, or other latencies.
software = The cluster runs Kafka { $kafka } in KRaft mode and starts with every replica in sync. The producer uses the
    { $client } client.
tryMore = Try up to { $most } failures

## The level of the course in which the user's settings must withstand the search.

levelTitle = Settings that hold
task = Choose settings that don’t lose an acknowledged record with up to three failures: any number of network cuts, and
    one lost disk. Writes must also keep working while any one broker is down.
levelLost = Not yet. A record is lost after { $failures }.
levelRejectsWrites = Not yet. Nothing was lost, but these settings reject writes while one broker is down.
solved = Solved. The search found no loss, and writes keep working with one broker down.
closingRemark = Every acknowledged record is on two in-sync replicas, so losing one disk still leaves a replica that can
    become the leader. If crashes are allowed as well, three failures can break even these settings.
tryAllFailures = See that attack
finish = Finish the course
