### The action menus and the inspector; the engine labels the entries. A `node` is a process's name in a story, such as
### b1.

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
