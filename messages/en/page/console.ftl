### The console.

## Labels of the console, which shows the output of Kafka's tools. The engine supplies the explanations of output
## fields.

tool = Tool
otherTool = Other tools
moreTools = More …
topic = Topic
everyTopic = all topics
client = Client
option = Option
copy = Copy
copied = Copied.
notCopied = Your browser blocked copying. The text is selected, so you can copy it with the keyboard.
hint = This output is live. Select a field to see what it means.
hintByTool =
    .producer = What kafka-console-producer would print for this producer. It only reports retries and failures.
    .consumer = What kafka-console-consumer would print for this consumer.
    .ran = Every admin command in this run, with its output.
noOutputByTool =
    .describe = No output: no partition or topic matches.
    .get-offsets = No output: no partition has such an offset.
    .producer = No output: no record has failed or been retried.
    .consumer = No output: no record has been read yet.
    .ran = No commands have been run yet. Type one below, or use a menu to elect a leader, move a partition or create a
        topic.
noOutput = No output.
waiting = waiting for the response …
omittedLines = { $lines ->
    [1] One earlier line omitted.
   *[other] { $lines } earlier lines omitted.
}
output = Output

# By the story command that prints the output. In `typed` the user types commands; `ran` lists those of the run.
tools =
    .describe = Topics
    .get-offsets = Offsets
    .groups-describe = Groups
    .typed = Terminal
    .describe-quorum = Quorum
    .kafka-transactions-list = Transactions
    .consumer = Console consumer
    .producer = Console producer
    .reassign-list = Running reassignments
    .reassign-verify = Verify the reassignment
    .reassign-generate = Propose a reassignment
    .ran = Admin commands so far
topicOptions =
    .all = all partitions
    .underReplicated = under-replicated
    .unavailable = without a leader
    .underMinIsr = under min ISR
    .atMinIsr = at min ISR
    .withOverrides = topics with overrides
    .notInternal = no internal topics
offsetOptions =
    .latest = latest
    .earliest = earliest
    .maxTimestamp = max-timestamp
    .earliestLocal = earliest-local
    .latestTiered = latest-tiered
groupOptions =
    .offsets = offsets
    .members = members
    .state = state
quorumOptions =
    .status = status
    .replication = replication
consumerOptions =
    .values = values
    .keys = keys and values
    .offsets = with offsets
    .all = all fields

## The labels of the console. Its remarks on a command come from the engine, with the command's output.

command = Kafka command
placeholder = Type or paste a command
record = Record to send
recordPlaceholder = Each line is a record
run = Run
send = Send
stop = Stop
suggestions = Suggestions
transcript = Commands and their output
runningOutput = Output of { $command }
waitingForRecords = Waiting for records. You can run other commands in the meantime.
failed = failed
notInEffect = undone, or later in the run
save = Save
saveAndRun = Save and run
cancel = Cancel
earlierLines = { $count } earlier lines are not shown. Use grep or head to narrow the output.
stopped = Stopped. This line had no effect, and the lines after it were not run.
