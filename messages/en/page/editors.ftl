### The editors of settings, safety rules and story text.

## The dialog that changes settings and switches Kafka's safety rules off.

title = Change the run
tabs =
    .settings = Settings
    .rules = Kafka’s rules

## The Settings tab. A setting's scope is the kind of thing that it configures, and its owner is the particular topic
## or process.

search = Search settings
noMatch = No matching settings.
notModelled = These settings also exist in Kafka, but are not modelled: { $names }
defaultOf = { $name } is the broker-level default for the topic setting { $setting }.
scopes =
    .all = All
    .topic = Topic
    .broker = Broker
    .controller = Controller
    .producer = Producer
    .consumer = Consumer
scopeSelector = Show settings for
ownerSelector =
    .topic = Which topic
    .broker = Which broker
    .controller = Which controller
    .producer = Which producer
    .consumer = Which consumer
noOwner =
    .topic = There is no topic.
    .broker = There is no broker.
    .controller = There is no controller.
    .producer = There is no producer.
    .consumer = There is no consumer.
moreSettings =
    .topic = { $count } more topic settings
    .broker = { $count } more broker settings
    .controller = { $count } more controller settings
    .producer = { $count } more producer settings
    .consumer = { $count } more consumer settings
dynamicNote = Changes apply to the running cluster.
staticNote = These are read at startup, so changing one reruns the story.
isSet = set
isPending = pending
isUnapplied = not applied
brokersDiffer = The brokers have different values: { $values }.
defaultIs = Default { $value }
apply = Apply
applyAndRerun = Apply and rerun
applyFromHere = Apply from here on
applyFromHereHint = This is only possible in the model. Real Kafka would need a restart or a new client.
resetToDefault = Reset to default
applied = Set { $name } to { $value }.
pending = The change is on its way to the controller, and will take effect when the run continues.

# `isChecked`: the `expect` lines of the story still hold, and were kept.
wasRerun = { $isChecked ->
    [true] The story was rerun with the new { $name }. The previous run is kept as a branch.
   *[false] The story was rerun with the new { $name }, without its expect lines, which no longer hold. The previous run
        is kept as a branch.
}
rerunWithoutActs = Rerun without my actions
openInEditor = Open in the editor
emptyByDefault = Empty by default
wasReset = Reset { $name } to its default.

# The range of a number.
atLeast = at least { $least }
range = { $least } to { $most }

# The owner of settings that apply to the whole cluster.
clusterDefault = cluster default
allBrokers = all brokers

## The tab that switches Kafka's safety rules off.

rulesIntroduction = Switch off one of Kafka’s safety rules to see what it prevents. The change applies to every process
    from this point on.
searchRules = Search rules
noRuleMatches = No matching rules.
source = since { $since } · { $source }
off = off
on = on
switchLabel = Rule { $name }

## The editor of the story text.

storyIntroduction = This is the current run as text, including your actions. If you edit and run it, the current run is
    kept as a branch.
text = Story text
run = Run it
runKeys = Ctrl Enter
revert = Discard changes
openFile = Open a file …
dropHint = Drop the file to open it.
noErrors = No syntax errors.
errorCount = { $count ->
    [1] 1 error
   *[other] { $count } errors
}
runFailed = The run failed:
errorLocation = line { $line }, column { $column }
loadCurrentRun = Load the current run
restoreDisplaced = Restore my previous text
tooLarge = { $name } is { $bytes } bytes, but the limit is { $most }.
unreadable = { $name } could not be read.
fileLoaded = { $name } is loaded, but has not been run yet.
defaultTitle = A story of your own
suggestions = Suggestions
suggestionsHint = Press Ctrl+Space in the editor to jump here.
syntaxHint = Each line is a command, followed by arguments and key=value options.
isOnStage = This story is now on the stage.
