### The menus and dialogs that load on demand.

## The action menus and the inspector; the engine labels the entries. A `node` is a process's name in a story, such as
## b1.

actions = Actions
moreActions = More actions
doesNotExist = This does not exist at the current point in the run. Step to a point where it does.
needsEngine = Details will appear once the engine has loaded.
connections = Connections
connectionWith = with { NODE($node) }
connection = Between { NODE($from) } and { NODE($to) }
appliesOnlyTo = { SUBJECT($nodes) } only

# A message with `label` and `help` is an entry of a menu.
selectMore =
    .label = Select others as well
    .help = Your next action will apply to all of them.
chooseMore = Now select the others.
actOnAll = Act on all of them
clearSelection = Clear selection
nothingToDo = No actions available.
back = Back

# Precedes the command that a form will run, as it would be written in a story.
storyLine = Story line:
options = More options
optionsOf = Options for “{ $action }”
presets = Common values
brokers = Brokers
direction = Direction

# The choices for a connection: `there` is from `from` to `to`, and `back` is the reverse.
directions =
    .both = both ways
    .there = { $from } → { $to }
    .back = { $to } → { $from }
traffic = Traffic
allTraffic = all traffic
addMember =
    .label = Add a group member
    .help = The members of a group share its partitions.
addTransactionalProducer =
    .label = Add a transactional producer
    .help = Send records, then commit or abort.
controllersLabel = Controllers (reruns the story)

# A choice of how many controllers there are. `combined` ones run in the brokers' processes.
quorum = { $combined ->
    [true] { $count } in combined mode
   *[false] { $count }
}
electionHelp =
    .preferred = Moves leadership back to the first replica in the assignment.
    .unclean = If there is no leader, any live replica can be elected. Records may be lost.
allItsConnections = all its connections
allConnectionsOf = All connections of { NODE($node) }

# Labels of form fields, by the name of an argument. A command's name before it limits the label to that command.
fields =
    .by = Extra latency
    .bandwidth-rate = Bytes per second
    .bandwidth-only = Limit only
    .capacity-size = Disk capacity
    .split-side = One side
    .split-other = The other side
    .size = Size of each value
    .throttle = Throttle
    .consume-by = Consumer
    .consume-from = Start at
    .create-partitions-count = New number of partitions
    .groups-reset-offsets-of = Topics or partitions
    .transaction-copy-of = Consumer
    .transaction-copy-to = Target topic
    .per-second = Records per second
    .below = Delete below offset
    .max = Time limit
    .wait = Wait for
    .to = New offset
    .name = Name
    .key = Key
    .value = Value
    .count = Count
    .headers = Headers
    .partition = Partition
    .partitions = Partitions
    .assignment = Assignment
    .replicas = Replicas
    .replication-factor = Replication factor
    .group = Group
    .from = From

# The headings of a menu's sections.
sections =
    .cluster = Cluster { $name }
    .topic = Topic { $name }
    .partition = Partition { $name }
    .producer = Producer { $name }
    .consumer = Consumer { $name }
    .group = Group { $name }
    .rack = Rack { $name }
quorumSection = Quorum

## The Help dialog. The overview is the grid of all partitions, and a lane is one row of the expanded timeline.

title = Help
description = This is a simulated Apache Kafka cluster. You can play it, step back, produce your own records, and ask
    why things happen.
howToRead = Each row on the stage is a broker with its replica of the log, and each box or mark is a record. A blue
    record is committed, and an outlined one is still waiting. An amber record is at risk: it has been acknowledged, but
    isn't committed or is on only one broker. A red record is lost. A ring or a callout points at what the headline is
    about. The water covers the committed records, and the line is the high watermark. Dashed outlines and arrows, with
    words in dark amber, show faults. A grey arrow between two logs is a follower fetching from the leader. Internals
    adds each replica's offsets and epochs, and its position as the leader sees it.
conformance = How the model compares with a real Kafka cluster
gallery = All stories, with their embed code
globalKeys = Keys that work anywhere
stageKeys = Keys on the stage and the overview
timeBarKeys = Keys in the time bar
glossary = Glossary
tour = In free play, keep pressing Try for a tour: single records first, then traffic, then partitions. You can do
    something else at any time, or press the lesson's label to jump to another lesson or a story.
leftOutTitle = What this model leaves out
leftOutIntroduction = The model follows Kafka 4.3, with the exceptions below. Each one tells you what you won't see as a
    result.
showLeftOut = Show all { $points } points

# What the keys do.
globalEffects =
    .nextStep = next step of the story (full page only)
    .previousStep = previous step of the story (full page only)
    .back = one step back
    .forward = one step forward
    .undo = undo your last action (the undone run is kept as a branch)
    .redo = redo
    .help = show this help
    .escape = close whatever is open, or clear the selection
stageEffects =
    .move = move to the next item
    .ends = move to the first broker or the last replica
    .open = open the menu of a broker, partition or client; on a replica, inspect it and then move between its records
    .select = add a broker to the selection (same as Shift-click)
    .drag = a connection sideways to add latency; drag further to add more
    .menu = open the menu of any item (same as a right-click or long press)
timeBarEffects =
    .play = play or pause
    .step = one step back or forward
    .event = previous or next event
    .pace = slower or faster
    .switch = switch between this run and the last one shown
    .marks = move between the marks on a lane, and jump to one
    .ends = go to the start or the end

## Labels in the popover that shows the rule of Kafka behind an event. The rule's text comes from the engine.

ruleTitle = The rule
source = In Kafka’s source:
switchesHeading = Parts that you can switch off under Settings:
since = since { $version }
isOff = It is switched off in this run.

## Texts around the choice of a language.

modelMade = Translations are model-made. To correct or add one, see docs/translations.md in the repository.

## What is wrong with a link, and what to do about it.

damaged =
    .title = This link is damaged.
    .text = It was cut off or altered, so it cannot be read. Copy the whole URL, including everything from #v1. to
        the end.
tooLong =
    .title = This link is too long.
    .text = It exceeds the size limit for a story, so it was not opened.
newerFormat =
    .title = This link is newer than this page.
    .text = It uses format { $version }, but this page only reads format 1. Reload to get the latest version.
invalidField =
    .title = This link cannot be read.
    .text = Its { $field } field is invalid. The link was either altered or not created by Highwater.
cannotDecompress =
    .title = This browser cannot decompress links.
    .text = Links are compressed, and this browser does not support DecompressionStream. Use a more recent browser.
storyUnknown =
    .title = There is no story called { $name } here.
    .text = The link was created with another version of Highwater, which has that story.
storyBroken = The story in this link cannot be played.
slowToPlay =
    .title = This link takes a long time to play.
    .text = The run is large or long, and could take minutes to compute. You can stop it at any time.

# The title of the notice about a link whose result differs.
otherResult = { $isSameVersion ->
    [true] This link gives a different result than when it was made.
   *[false] This link is from another version and gives a different result.
}

# The sentences of that notice.
otherVersion = It was made with engine { $made }, and this page runs { $here }.
storyChanged = The story has changed since then, and you are seeing its current version.
otherOutcome = The result at this point differs from the one stored in the link, so its author saw something different.
