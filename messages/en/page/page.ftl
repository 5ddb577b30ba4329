### The header, the caption and the side panel. Free play is the mode in which the user acts without a story.

# The title of index.html, which a translation replaces.
documentTitle = Highwater: how Apache Kafka keeps copies of a partition
name = Highwater
playgroundLabel = Highwater: { $story }
close = Close
navigation = Main navigation
freePlay = Free play
learn = Learn
stories = Stories
yourCluster = Your cluster
share = Share
tools = Tools
produce = Produce
cluster = Cluster
clusterActions = Actions on the cluster
settings = Settings
console = Console
ledger = Ledger
whatIf = What if …?
metrics = Metrics
findLoss = Can my settings lose a record?
storyText = Story text
help = Help
layers = Also on the stage
idleMessages = heartbeats and idle fetches
diskLayer = what is flushed to disk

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
rulesOff = { COUNT($names) ->
    [1] The rule { $names } is switched off.
   *[other] Rules switched off: { $names }.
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
changesButton = What changed ({ $count })
changesTitle = What changed since your action, the most important first
showAllBrokers = Brokers without a copy are left out. Show all { $count }
viewSwitches =
    .overview = All partitions
    .internals = Internals
viewSwitchHints =
    .overview = Every replica on every broker, to pick what the stage shows
    .internals = What the leader knows of each follower, metadata lag, and every message
startOver = Start over
undo = Undo
details = Details
closeDetails = Close the details
openInFull = Open in full
sidePanel = Explanation and actions
tabs =
    .happened = Events
    .why = Why
    .inspector = Inspector
    .produce = Produce
changedUntitledStory = A story, changed
