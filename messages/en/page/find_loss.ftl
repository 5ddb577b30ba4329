### The search for a lost record.

## The dialog "Can my settings lose a record?", which searches for faults that lose a record.

title = Can my settings lose a record?
tabs =
    .stage = The cluster on the stage
    .paste = My own settings
introduction = Highwater tries faults on copies of the cluster, and looks for the fewest that lose an acknowledged
    record.
pasteLabel = Broker, topic and producer properties, or the output of Kafka’s tools. The text stays in this browser.
openFile = Open files
acks = The producer’s acks
asConfigured = As configured
allowedFaults = Faults that may happen
kinds =
    .isolate = Network cut
    .crash = Crash
    .power-loss = Power loss
    .lose-disk = Lost disk
maxFaults = Faults at most
search = Search
stop = Stop
progress = { $faults ->
    [1] Trying { $faults } fault. Runs so far: { $runs }.
   *[other] Trying { $faults } faults. Runs so far: { $runs }.
}
stopped = { $runs ->
    [1] Stopped after { $runs } run. The search is incomplete, so it has no answer.
   *[other] Stopped after { $runs } runs. The search is incomplete, so it has no answer.
}
failed = The search could not be loaded or has failed: { $detail }
lossFound = { $count ->
    [1] An acknowledged record is lost with { $count } fault.
   *[other] An acknowledged record is lost with { $count } faults.
}
weakestCombination = Of { $count } combinations of settings, none loses a record with fewer faults.
play = Play it
storyTitle = A lost record
notFound = No loss was found. That is not a proof.
notFoundAsAssumed = No loss was found, if the assumed values below hold. That is not a proof.
searchedSettings = { $copies ->
    [1] { $topic }: { $copies } copy, { $settings }
   *[other] { $topic }: { $copies } copies, { $settings }
}
neverAcknowledged = No run got its record acknowledged, so there was nothing to lose.
refusesWrites = With one broker down, writes are refused.
searchSummary = Tried: { $runs ->
    [1] { $runs } run
   *[other] { $runs } runs
} with up to { $most ->
    [1] { $most } fault
   *[other] { $most } faults
} ({ AND($kinds) }), which reached { $states ->
    [1] { $states } different state
   *[other] { $states } different states
}.
method = Each run sends one record. Faults strike the brokers that hold a copy, in any order, before the send or after
    its acknowledgement. The cluster reacts to each, and brokers come back in any order.
notTried = Not tried: faults at other moments, single cut links, faults of clients or separate controllers, and other
    latencies.
assumptions = What was assumed
faults =
    .isolate = Broker { $broker } is cut off
    .crash = Broker { $broker } crashes
    .power-loss = Broker { $broker } loses power
    .lose-disk = Broker { $broker } loses its disk

# In place of `notFound`, below the lines of the paste that were not understood or contradict each other.
inconclusive = Unknown: no loss was found, but the lines above may change that.
kafkaVersion = Version of Kafka
producerClient = The producer’s client

## The level of the course in which the user's settings must withstand the search for a lost record.

levelTitle = Settings that hold
levelTabs =
    .level = Your settings
task = Choose settings for three brokers. The search then tries to lose an acknowledged record with up to three faults:
    any network cuts, and one lost disk. Writes must also go on while any one broker is down.
copies = Copies
startSearch = Try to break them
levelRejectsWrites = Not yet. Nothing was lost, but these settings refuse writes while one broker is down.
solved = Solved. The search found no loss, and writes go on with one broker down.
closingRemark = With two copies in sync at every acknowledgement, one lost disk leaves one that may lead. With crashes
    as well, three faults break these settings too: try it under Inspect › Change,
    “Can my settings lose a record?”.
finish = Finish the course
