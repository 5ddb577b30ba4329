### The menus and dialogs that load on demand.

## The action menus and the inspector; the engine labels the entries. A `node` is a process's name in a story, such as
## b1.

actions = Actions
moreActions = More actions
doesNotExist = This does not exist at the moment shown. Step to a moment when it does.
needsEngine = The details appear when the engine has loaded.
connections = Connections
connectionWith = with { NODE($node) }
connection = Between { NODE($from) } and { NODE($to) }
appliesOnlyTo = { CAPITAL_NODE($nodes) } only

# A message with `label` and `help` is an entry of a menu.
selectMore =
    .label = Select others as well
    .help = The next action then applies to all of them.
chooseMore = Now choose the others.
actOnAll = Act on all of them
clearSelection = Clear selection
nothingToDo = No action is available for this.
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
    .help = Members of a group share the partitions.
addTransactionalProducer =
    .label = Add a transactional producer
    .help = Send records, then commit or abort.
controllersLabel = Controllers (runs the story again)

# A choice of how many controllers there are. `combined` ones run in the brokers' processes.
quorum = { $combined ->
    [true] { $count } in the brokers
   *[false] { $count }
}
electionHelp =
    .preferred = The first replica of the assignment leads again.
    .unclean = If there is no leader, any live replica may lead. Records may be lost.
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

## The Help dialog. The overview is the grid of all partitions, and a lane is one row of the expanded time line.

title = Help
description = A simulated Apache Kafka cluster: play it, step back, produce records of your own, ask why.
howToRead = On the stage each row is a broker with its copy of the log, a box per record. Committed records are filled
    and stand in water, up to the high watermark; outlined ones are not committed yet. Amber is a fault, and red a loss
    or a refusal. An arrow is a follower asking the leader for an offset. Internals adds each replica's offsets and
    epochs, and how far the leader knows it to be.
conformance = How the model compares with a real Kafka cluster
gallery = Every story, with the code to embed it
globalKeys = Keys that work anywhere
stageKeys = Keys on the stage and the overview
timeBarKeys = Keys in the time bar
glossary = Glossary
leftOutTitle = What this model leaves out
leftOutIntroduction = Everything here is Kafka 4.3, except for what follows. Each point says what you will therefore not
    see.
showLeftOut = Show all { $points } points

# What the keys do.
globalEffects =
    .nextStep = the next step of the story (on the full page)
    .previousStep = the step before (on the full page)
    .back = one step back
    .forward = one step forward
    .undo = undo your last action; its run is kept as a branch
    .redo = redo
    .help = this help
    .escape = close what is open, clear the selection
stageEffects =
    .move = move to the next item
    .ends = move to the first broker or the last replica
    .open = open the menu of a broker, partition or client; on a replica, inspect it and then move among its records
    .select = add a broker to the selection, like Shift and a click
    .drag = a connection sideways to add latency: the further, the more
    .menu = open the menu of any item, like a right click or a long press
timeBarEffects =
    .play = play, pause
    .step = one step back or forward
    .event = the previous or next event
    .pace = slower, faster
    .switch = switch between this run and the last one shown
    .marks = on a lane: move between marks, and go to one
    .ends = go to the start or the end

## Labels in the popover that shows the rule of Kafka behind an event. The rule's text comes from the engine.

ruleTitle = The rule
source = In Kafka’s source:
switchesHeading = Parts that you can switch off under Settings:
since = since { $version }
isOff = It is switched off here.

## Texts around the choice of a language.

modelMade = Translations are model-made. To correct or add one, see docs/translations.md in the source.

## What is wrong with a link, and what to do about it.

damaged =
    .title = This link is damaged.
    .text = It was cut off or altered, so it cannot be read. Copy the whole address, from #v1. to its last character.
tooLong =
    .title = This link is too long.
    .text = It exceeds the size limit for a story, and was not read.
newerFormat =
    .title = This link is newer than this page.
    .text = It has format { $version }, and this page reads format 1. Reload to get the newest page.
invalidField =
    .title = This link cannot be read.
    .text = Its field { $field } is invalid. The link was altered, or was not made by Highwater.
cannotDecompress =
    .title = This browser cannot unpack links.
    .text = Links are compressed, and this browser lacks DecompressionStream. Use a recent browser.
storyUnknown =
    .title = There is no story called { $name } here.
    .text = The link was made with a version that has this story.
storyBroken = The story of this link cannot be played.
slowToPlay =
    .title = This link takes a long time to play.
    .text = Its run is large or long, and may take minutes to compute. You can stop it at any time.

# The titles of the notice about a link whose engine version, story or result differs.
sameResult = This link is from another version, and gives the same result.
otherResult = { $isSameVersion ->
    [true] This link gives a different result than when it was made.
   *[false] This link is from another version, and gives a different result.
}

# The sentences of that notice.
otherVersion = It was made with engine { $made }; this is { $here }.
storyChanged = The story has been changed since; it is played as it is now.
outcome = { $isSameOutcome ->
    [true] The result at this moment matches the one stored in the link.
   *[false] The result at this moment differs from the one stored in the link, so its author saw something else.
}

# The link's moment was found by its result. $before and $now are seconds.
moved =
    .title = The moment of this link now comes at another time.
    .text = It was at { $before } s and is now at { $now } s, with the same leaders, logs and client results.
