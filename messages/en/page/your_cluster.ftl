### The page "Your cluster".

## The "Your cluster" page, where users paste the output of Kafka's tools and ask what a fault would do. The answers
## themselves are worded by the planner, the Rust code that tries each question on a model of the pasted cluster.

name = Your cluster
headline = Paste your cluster and ask what would happen.
subtitle = Can I restart this broker now? What if a rack fails? Will this reassignment finish? Why isn’t my lag falling?

# Introduces a shell script that users run against their real cluster.
scriptIntroduction = This script collects the data Highwater needs. It doesn’t change anything in your cluster.
pasteLabel = Paste or drop the output of kafka-topics --describe, a configuration or a log
addLabel = Your paste is too long to edit here. Anything you enter in this field is appended to it.
placeholder = Topic: orders   Partition: 0   Leader: 1   Replicas: 1,2,3   Isr: 1,2
otherFormats = You can also paste any mix of server.properties, Strimzi resources, Compose files, Helm values, producer
    settings or code, logs, kcat -L output, consumer groups, quorum status and reassignment JSON.
sample = Example: two lines of kafka-topics --describe output, and Highwater’s answer
privacyNote = What you paste stays in this browser.
sharedWithoutQuestion = This shares the cluster only, without your question or its answer.
notSaved = This browser can’t store your cluster, so it will be lost if you reload or leave this page.
notKept = Your tab stores only what Highwater understood. In { $count ->
    [1] line
   *[other] lines
} { AND($lines) }, ••• stands for text that wasn’t kept. The answers are the same.
moreLines = { $count } more
readPaste = Read it
openFile = Open a file
tryExample = Try an example
buildByClicking = Build one by hand
fromStage = Use the cluster on the stage
back = Back to the answers
reading = Reading your cluster…
stop = Stop
stopped = Stopped.
tryAgain = Try again
dismiss = Close
busy = Simulating it on a copy of your cluster…
tooLarge = That is more than { $mebibytes } MiB. Highwater can read at most 64 MiB of text.
failed = Something went wrong ({ $detail }). Your text is still here, so you can try again.
clusterReplaced = This replaced your previous cluster.

# Follows `clusterReplaced`: merges the new paste into the previous cluster.
addInstead = Merge the two instead
# Stands for a file's name in a message about a line of that paste, as in "line 3 of the added text".
addedPaste = the added text
changePaste = Change the paste
editCluster = Edit the cluster
undo = Undo
share = Share
play = Play this answer
openOnStage = Experiment with this cluster
questions = Questions
health = Health
weakSpots = Weak spots
rollingRestart = Plan all restarts
reassignment = Reassignment
controllers = Controllers
controllerStates =
    .active = ★ active
    .standby = standby
    .behind = far behind
    .down = down
    .unknown = may be down
rackFails = Rack { $rack } fails
faults =
    .stop = Restart
    .crash = Crash
    .gone = Gone for good

# Replaces the buttons Restart and Crash for a broker that is not running.
start = Start
whatIf = What if?
broker = Broker { $id }
rack = rack { $name }

# The label, for screen readers, of a button that belongs to one broker.
brokerButtonLabel = { $action } (broker { $id })

# Buttons that correct the planner's guess about a broker. "Lagging" means running, but out of the ISR.
markLate = Mark as lagging
markDown = Mark as down
markCaughtUp = Mark caught up
replicaCaughtUp = { $role }: { $partition } on broker { $id }. Press to mark it as caught up.
gridLabel = Current replicas by broker and partition
ifRestarted = If restarted now
filter = Find a topic
partitionsShown = { $shown } of { $all } partitions, affected ones first
showMore = Show more
lateHint = A lagging replica stays behind until you select it to mark it as caught up.

# Buttons for the values 1, 2 and 3 complete the sentence.
minIsrMissing = The text doesn’t include min.insync.replicas. Yours is
whatWasRead = What was read

# The kinds of notes about the paste that are shown as warnings.
noteWarnings =
    .Guessed = guessed
    .Missing = missing
    .Conflict = conflicting
    .No-effect = with no effect
    .Not-understood = not understood
    .Error-in-the-text = with errors
whatToDo = What to do
nothingToDo = Nothing to do
noSteps = No steps to suggest

# Ends a shortened list of partitions, and refers to the file that the button `saveAsText` downloads.
restInSavedText = … Save as text to get the full list.
morePartitions = and { $count } more
copy = Copy
copied = Copied

# Shown in place of `copied` if the text could only be selected, not copied.
selected = Selected
saveAsText = Save as text
lagName = Lag
lagGroup = Group
lagTable = Offsets of group { $group }
lagColumns =
    .partition = Partition
    .saved = Committed offset
    .end = Log end
    .lag = Lag
    .member = Member
rateLabels =
    .bandwidth = Bandwidth per broker
    .writeRate = Writes to all topics
    .throttle = Throttle
rateExamples =
    .bandwidth = e.g. 1 Gbit/s
    .writeRate = e.g. 20 MB/s
    .throttle = e.g. 50 MB/s

# Follows the script, whose first two lines are `server=` and `config=`.
securedCluster = Set your bootstrap server in the first line. If you use TLS or SASL, set your --command-config file in
    the second.

# Names the list above the verdict: lines of the paste that were not understood, errors and contradictions.
warnings = Problems in the paste

# A drop-down list that adds a broker or controller to the question, so that they fail at the same time.
togetherWith = Together with…
controller = Controller { $id }
controllerButtonLabel = { $action } (controller { $id })
kafkaVersion = Kafka version

## The form of "Your cluster" in which brokers and topics are edited by hand.

brokers = Brokers
topics = Topics
id = Id
rackField = Rack
nameField = Name
partitions = Partitions
copies = Replicas
minIsr = Min ISR
moreTopics = { $count } more topics are not listed here.
addBroker = Add a broker
addTopic = Add a topic
remove = Remove { $what }
fieldLabel = { $field } of { $what }
idTaken = Another broker already has this id.
quorumSize = { $combined ->
    [true] { $count ->
        [1] { $count } controller in combined mode
       *[other] { $count } controllers in combined mode
    }
   *[false] { $count ->
        [1] { $count } controller
       *[other] { $count } controllers
    }
}

# The alternative to a `quorumSize`: the controllers of the paste or, if it has none, one that never fails.
asPasted = as pasted, or one that never fails
done = Done

## The table of facts under an answer of "Your cluster" and of the search for a loss.

title = The facts behind this answer
names =
    .copies = Replicas
    .min-isr = min.insync.replicas
    .in-sync = In-sync replicas
    .unclean-election = Unclean election
    .offsets-copies = Replicas of __consumer_offsets
    .transaction-log = Transaction log (replicas/min ISR)
    .controllers = Controllers
    .storage = Storage
    .client = Producer client
    .acks = acks
    .idempotence = Idempotence
    .unread-lines = Lines not understood

# Each follows a value, and says where it comes from.
origins =
    .read = line { $line }
    .chosen = your choice
    .tried = all were tried
    .assumed = assumed
    .unknown = line { $line } is inconclusive

# The $line of other messages, if the input has several files.
lineOfFile = { $line } of { $file }

# In place of "assumed", if that line has the value but does not show that it is in force.
hint = assumed; line { $line } is only a hint
written = written in line { $line }

# The entry of a drop-down list that takes back the user's choice.
asInThePaste = As in the paste

## Shared with the page "Would our settings lose a record?".

# The name of the switch between the two.
whatToCheck = What to check
secondOpinion = This is a second opinion from a model of Kafka, not a test of your cluster.
testedOnKafka = What has been tested on a real cluster
