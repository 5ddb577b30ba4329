### The labels and table cells of the ledger. The sentences about totals and about each record's history come from the
### engine. A record's fate is what has become of it, such as committed or lost.

title = Durability ledger
viewSelector = What to show
views =
    .records = Records
    .costs = Costs
caption = One row per record that was handed to send(), the newest first

# The table's headings, by the CSS class of their column.
columns =
    .record = Record
    .producer = Producer
    .with = acks
    .place = Partition @ offset
    .told = Producer was told
    .copies = Copies, by broker
    .fate = State
noneYet = No record has been sent yet.
historyLabel = What became of { $record }
inPageCache = in the page cache
onDisk = flushed to disk
noCopy = no copy
processDown = process down
showFlushed = Show flushed data on the stage

# Where a lost record had been appended.
formerPlace = { $partition }, was @ { $offset }

# What the producer was told.
acknowledged = success, after { DURATION($micros) }
failed = { $error }, after { DURATION($micros) }
timedOut = timeout, after { DURATION($micros) }
noResult =
    .nothing = nothing yet
    .unasked = nothing (acks=0)
    .unknown = nothing: connection lost

# The tooltip of one broker's copy of a record. `place` is `inPageCache`, `onDisk` or `noCopy`.
copy = { $process ->
    [down] broker { $broker }: { $place }, process down
    [paused] broker { $broker }: { $place }, process paused
   *[other] broker { $broker }: { $place }
}
fates =
    .waiting = on its way
    .uncommitted = not committed
    .committed = committed
    .undecided = undecided
    .not-stored = not stored
    .lost = lost
aborted = stored, aborted
inOpenTransaction = { $fate }, transaction open
duplicated = { $fate }, twice
cleaned = { $why ->
    [replaced] replaced by a newer record
   *[other] removed by compaction
}
