### The header, the caption and the notices below them.

## The header and the caption. Free play is the mode in which the user acts without a story.

# The title of index.html, which a translation replaces.
documentTitle = Highwater: how Apache Kafka keeps copies of a partition
name = Highwater
tagline = Kafka replication, simulated
playgroundLabel = Highwater: { $story }
close = Close
navigation = Main navigation
freePlay = Free play
destinations =
    .play = Play
    .learn = Learn
    .check = Check
    .troubleshoot = Troubleshoot
    .docs = Docs
# Below each destination: whom it is for. A phone has room for about ten letters.
audiences =
    .play = for anyone
    .learn = for beginners
    .check = for operators
    .troubleshoot = for on-call
    .docs = for authors
shortAudiences =
    .play = anyone
    .learn = beginners
    .check = operators
    .troubleshoot = on-call
    .docs = authors
skipToContent = Skip to the content
stories = Stories
yourCluster = Your cluster
language = Language
search = Search the site
searchPlaceholder = Search, or paste a log line
comparedWithKafka = Compared with Kafka
share = Share
whatIf = What if …?
whatIfAcksAll = What if acks=all?
help = Help

# `acts` counts the user's actions that are queued until the engine has loaded.
loadingEngine = { $acts ->
    [0] Loading the engine …
    [1] Loading the engine … Your action waits for it.
   *[other] Loading the engine … { $acts } actions wait for it.
}
computingRun = Computing the run …
stopComputing = Stop
cannotPlayEmbed = This example cannot be played
notKafka = This is not Kafka any more.
rulesOff = { $count ->
    [1] A safety rule is switched off.
   *[other] { $count } safety rules are switched off.
}
openRules = Rules
changedStoryTitle = { $title }, changed

# The headline of a story without a title.
untitled = A simulated Kafka cluster.
nextStep = Next step
next = Next: { $what }
skipTo = Skip to: { $what }
tryThis = Try: { $what }
nextStory = Next story
nextLevel = Next level
playOn = Play on

# The button that resumes free play when it has paused at a record that the followers have yet to copy.
letItCopy = Let it copy
acksChosen = The next record is sent with acks={ $acks }.
acksWaitsFor =
    .none = The producer waits for nobody. It never learns whether the record was written.
    .leader = The producer waits until the leader has the record, and for no other copy.
    .all = The producer waits until every copy in sync has the record.
clusters =
    .single = One partition
    .partitions = Three partitions
    .racks = Three racks
# The three parts of a switch that is about 25 letters wide. A partition is one log.
shortClusters =
    .single = 1 log
    .partitions = 3 logs
    .racks = 3 racks
clusterSwitch = Cluster to start from
startFromCluster = Start from this cluster. What you have done here is kept under Inspect.
changesButton = What changed ({ $count })
changesTitle = What changed since your action, the most important first
startOver = Start over
undo = Undo
openInFull = Open in full
changedUntitledStory = A story, changed
inspect = Inspect
allPartitions = All partitions
cluster = Cluster
findLoss = Would our settings lose a record?
# The switch between that page and "Your cluster".
whatToCheck = What to check
yourSettings = Your settings
settings = Settings
olderKafka = This cluster runs Kafka { $version }.

## The Produce form.

heading = Produce to { $topic }
topic = Topic
key = Key
value = Value
partition = Partition
partitionByKey = by key
moreOptions = Many records, size, headers
count = Number of records
rate = Per second
rateHint = all at once
size = Size of each value
sizeHint = such as 500KB
headers = Headers
headersHint = source:order-service,trace:7
numberingHint = A number at the end of the key is incremented. { "{" }n{ "}" } in the value becomes that number.
acks = acks
acksHint =
    .none = Does not wait for a response.
    .leader = Waits for the leader's write only.
    .all = Waits for every in-sync replica.
send = Send
noTopic = This cluster has no topic to produce to.

# Where a record goes.
noKeyHint = Without a key the producer stays with one partition for a batch's worth of bytes.
hashedKeyHint = Partition { $partition } by the key's murmur2 hash.

## Texts beside a link that the user can copy.

reproducesPanic = This link reproduces it:
copy = Copy link
copied = Copied.
notCopied = The link is selected. Copy it with the keyboard.

## Errors about the story file that an embedded playground loads.

httpError = { $address }: the server answered { $status }. Check that the site publishes the story file at that address.
foundWebPage = { $address }: found a web page instead of a story. Check that the site publishes the story file at that
    address.
unreachable = { $address }: the file could not be fetched. Check the address and the connection; another origin has to
    allow it (CORS).

## Error messages and notices: what went wrong, and what the user can do.

# The parts of the page that are downloaded when they are needed.
parts =
    .story = the story
    .link = the link reader
    .editor = the editor
    .share = the Share dialog
    .finder = the story finder
    .course = the course
    .metrics = the metric charts
    .loss = the search for a lost record
    .cluster = Your cluster
    .planner = the planner
    .console = the console
    .comparison = the comparison
    .internals = the layer of internals
    .overview = the overview of partitions
    .tape = the picture of a busy cluster
    .extension = the picture of controllers, groups and transactions
    .resources = the picture of racks, bandwidth and disks
    .panel = this panel
partLoading = Loading { $part } …
partMissing =
    .title = A part of this page could not be loaded.
    .text = Missing: { $part }. Your work is kept. Check the connection and try again.
upgraded =
    .title = There is a new version of this page.
    .text = { $keepsWork ->
        [true] Reload it to go on. Your work is kept.
       *[false] Reload it to go on. This example then starts again.
    }

# Shown in place of a panel that failed to load.
panelMissing = This part of the page could not be loaded. Your work is kept, and the page retries every few seconds.
noWebAssembly =
    .title = This browser does not run WebAssembly.
    .text = The cluster is simulated by a WebAssembly module. Any recent browser runs it, unless its settings or this
        page's content security policy forbid it: the policy needs 'wasm-unsafe-eval'.
engineDidNotLoad =
    .title = The engine could not be loaded.
    .text = Cause: { $detail }. Check the connection and try again. If this is your page: serve
        highwater-playground.wasm and the other files beside the script, or with a bundler import
        'highwater-playground/inline'.
storyUnknown =
    .title = There is no story called { $name }.
    .text = Available stories: { $names }.
storyBroken = This story cannot be played.
openingStopped =
    .title = Stopped before the run was computed.
    .text = A long story takes a few seconds.
engineStopped =
    .title = The engine stopped on an internal error at step { $position }.
    .text = Your run was rebuilt up to step { $rebuilt }, with what you did before.
engineStoppedForGood =
    .title = The engine stopped on an internal error, and your run could not be rebuilt.
    .text = The story itself can be played from its start.
recoveries =
    .try-again = Try again
    .reload = Reload
    .first-story = Play the first story
    .start-again = Start again
    .play-anyway = Play it anyway

# A link or saved work with a line that fails since the model was corrected. $text is that line.
failedLine =
    .title = This run stops at line { $number }, which no longer holds.
    .text = Line { $number }, “{ $text }”: { $reason }. The story text keeps that line and the rest as comments.
        CHANGELOG.md lists the corrections of the model.

# Opens the list of corrections, which is in English.
corrections = What was corrected, from CHANGELOG.md
levelUnknown =
    .title = The course has no level called { $name }.
    .text = Available levels: { $names }.

sendingUnchanged =
    .title = Keep sending cannot be changed at this moment.
    .text = { CAPITALIZE($reason) }.
