# The help of commands that only the manual and the story editor show. It is not translated.
# messages/en/help/commands.ftl explains the ids. details-NAME continues the first sentence of a command's help.

command-cluster = Starts a cluster and waits until every broker is unfenced.
details-cluster = A story begins with this line.
argument-cluster-brokers = the number of brokers, named b1 onwards; required unless ids= is given
argument-cluster-ids = the brokers' ids, instead of 1 onwards
argument-cluster-racks = the rack of each broker, in order, such as a,b,c
argument-cluster-controllers = the number of voters in a KRaft quorum, named c1 onwards; default: no quorum, only one
    controller c1 whose changes commit at once
argument-cluster-controller-ids = the controllers' ids, instead of 1 onwards
argument-cluster-process-roles = the controllers' roles; with both roles, c1 and b1 are one process
argument-cluster-kraft-version = the feature level of KRaft: 1 lets voters be added and removed; default: 0
argument-cluster-active = the controller that wins the first election; default: the first
argument-cluster-quorum-epoch = the epoch of that election; default: 1
argument-cluster-seed = the seed for random latencies and time-outs; default: 1

details-add-broker = It has the cluster's settings, and gets replicas only from new partitions and reassignments.

details-topic = Before `begin` it waits until the cluster has settled; after `begin` it returns at once.

details-create-partitions = As with kafka-topics --alter --partitions, records stay where they are.

details-delete-topic = As after kafka-topics --delete, its name can be used again at once.

details-producer = It is idempotent, unless acks is 0 or 1, retries is 0 or enable.idempotence=false. With a
    transactional.id it calls initTransactions(). With client=librdkafka it has that library's defaults and names for
    settings, and is idempotent only if asked.

details-console-producer = Its defaults are retries=3, request.timeout.ms=1500 and linger.ms=1000.

details-consumer = `consume` assigns it partitions; with a group.id it can `subscribe` instead.

details-produce = The Java client does the rest: metadata, partitioning, batching, retries.

details-commit = With a group.id it commits to the group, otherwise to the consumer's own store. It returns at once.

command-close = Calls close() on a client.
details-close = A consumer ends once it has left its group; a producer ends once all its records have an answer.
argument-close-client = a producer or a consumer

command-request-produce = Sends one raw Produce request to a named broker: one answer, no retry.
argument-request-node = the broker to ask
argument-request-produce-acks = the request's acks: 0, 1, all, or any other number; default: all
argument-request-produce-timeout = how long the broker may wait before it answers; default: 30s
argument-request-produce-producer-id = the batch's producer id, which makes it idempotent
argument-request-produce-producer-epoch = the batch's producer epoch; needs producer-id; default: 0
argument-request-produce-sequence = the first record's sequence number; needs producer-id; default: 0
argument-request-produce-transactional = marks the batch as transactional; needs producer-id; default: false
argument-request-produce-timestamp = the records' timestamp in ms; default: the current model time
argument-request-produce-corrupt = the batch has a wrong checksum; default: false
argument-request-as = names the answer for `expect`; default: `answer`

command-request-write-txn-markers = Ends a transaction in one partition, as its coordinator would, by one raw
    WriteTxnMarkers request to the leader.
argument-request-write-txn-markers-producer-id = the producer whose transaction ends
argument-request-write-txn-markers-producer-epoch = the marker's producer epoch; default: 0
argument-request-write-txn-markers-coordinator-epoch = the transaction coordinator's epoch; default: 0
argument-request-write-txn-markers-transaction-version = with version 2, producer-epoch must be higher than the epoch of
    the transaction's records; default: 2

command-request-fetch = Sends one raw Fetch request to a named broker.
argument-request-fetch-offset = first offset wanted
argument-request-epoch = the current leader epoch according to the client; default: not checked
argument-request-fetch-isolation = the isolation level; default: read_uncommitted
argument-request-fetch-reader = who fetches; `debugging` reads to the log end, from any replica
argument-request-fetch-wait = how long the broker may wait for records; default: 0
argument-request-fetch-last-fetched-epoch = epoch of the record before the offset, to detect divergence
argument-request-fetch-rack = the client.rack of the reader
argument-request-fetch-min-bytes = the bytes that the broker waits for before it answers; default: 1

command-request-delete-records = Sends one raw DeleteRecords request to a named broker, like kafka-delete-records.
argument-request-delete-records-before = records below this offset are deleted; default: the high watermark
argument-request-delete-records-timeout = how long the broker may wait for the other replicas; default: 30s

command-move-replica = Asks a broker to move its replica to another of its log directories, like log_dirs in a plan of
    kafka-reassign-partitions. Naming the current directory cancels a move.
argument-move-replica-node = the broker that has the replica

command-request-list-offsets = Sends one raw ListOffsets request to a named broker.

command-request-offset-for-leader-epoch = Sends one raw OffsetForLeaderEpoch request: where does this epoch end in the
    leader's log?
argument-request-offset-for-leader-epoch-of = the leader epoch whose end is wanted

details-crash = Its files and the page cache survive, as after kill -9.

details-stop = This is the controlled shutdown after SIGTERM; the command returns at once.

details-start = The command returns at once. A consumer subscribes again.

details-roll = Several brokers or controllers are restarted one after another.

details-pause = It keeps its memory and connections, as in a long GC or after SIGSTOP.

details-resume = It reads its sockets first, then fires overdue timers.

details-bandwidth = Producers, replication and consumers share the rate.

details-capacity = The first append that does not fit halts the broker, with its records intact. Enlarge the disk before
    you start it again.

command-given-topic = Describes a topic that exists already.
details-given-topic = Its `given partition` lines follow, and `restore` ends the description.
argument-given-topic-name = the topic's name

command-given-partition = Describes a partition that exists already, like a row of kafka-topics --describe.
argument-given-partition-name = the partition's name, such as payments-0; numbers may be skipped
argument-given-partition-replicas = the assigned replicas, the preferred leader first
argument-given-partition-leader = the leader's broker id, or none; default: the first of the ISR
argument-given-partition-isr = the in-sync replicas; default: all replicas
argument-given-partition-elr = eligible leader replicas
argument-given-partition-last-known-elr = for a partition without a leader: its last known leader
argument-given-partition-adding = replicas that a running reassignment adds
argument-given-partition-removing = replicas that a running reassignment removes
argument-given-partition-offline = replicas in the last of their broker's log.dirs, which has failed

command-restore = Puts the cluster into the given state.
details-restore = Each partition gets three records; replicas outside the ISR and ELR lack the last one. A replica that
    is outside the ISR although its broker is running does not fetch until `release-replica`.
argument-restore-down = brokers that are down, after a clean shutdown

details-hold-replica = Its broker continues with other partitions. This models a backlog or a throttle: it outlasts a
    restart, and ends if the replica becomes the leader.

details-isolate = Clients still reach it. If the line names a rack, the isolated brokers still reach each other.

details-split = A process that is in neither group reaches both.

details-cut = Messages wait until the cut is healed or the connection is closed.

details-heal = It undoes `cut`, `isolate`, `split` and `slow`.

details-hold = `step` lets one through, and `release` all of them.

details-reset = Both sides are notified, and the next message reconnects.

details-elect = `preferred` elects the first replica of the assignment; `unclean` elects any live replica of a partition
    without a leader.

command-elect-each = Asks for elections in several partitions with one request, like kafka-leader-election
    --path-to-json-file.

details-reassign = As with kafka-reassign-partitions --execute, added replicas copy the log before removed ones are
    deleted. With as= or throttle= it also refuses a target broker that is down, as the tool does; otherwise it behaves
    like the Admin client, which accepts one.

command-reassign-plan = Reassigns several partitions in one request.

details-reassign-cancel = It works like kafka-reassign-partitions --cancel --preserve-throttles.

details-unregister = As after kafka-cluster unregister, a broker that still runs has its heartbeats refused until it
    restarts.

details-config-topic = The change goes through the controller; an empty value restores the default.

details-config-cluster = The change goes through the controller; an empty value restores Kafka's default.

details-config-broker = Its throttles apply only to the replicas that a topic's settings list. Its defaults for topics
    apply to its own replicas. An empty value removes a setting.

details-config-process = Kafka needs a restart for that; here they apply the next time they are read.

details-config-producer = Kafka needs a new producer for that; here the same one continues.

details-config-consumer = Kafka needs a new consumer for that; here the same one continues from its position.

command-rule = Switches one of Kafka's safety rules off or on in every process.
argument-rule-rule = one of Kafka's safety rules

command-run = Lets model time pass.

command-run-to = Runs to a point in time.
details-run-to = The page writes such lines to record when you acted.
argument-run-to-time = the time to run to, counted from `begin`
argument-run-to-steps = take only this many of the steps due at exactly that time

command-run-until = Runs to the first step at which all the facts hold, and fails if that takes too long.

command-settle = Runs until nothing is in progress: no client waits, brokers know all metadata, live replicas are equal.

command-begin = Ends the set-up.
details-begin = The story is shown from here, at time zero.

command-say = A caption, shown until the next one.
argument-say-headline = what is true now, in at most 12 words
argument-say-text = why it is so, or what to watch next

command-focus = Highlights or reveals parts of the stage while the preceding caption is shown.

command-draw = Chooses the layers that the stage draws from here on, so that a lesson can build its picture step by
    step.

command-show-until = Keeps playing under the preceding caption until the facts hold, so that the picture matches the
    caption.
details-show-until = It lets no time pass itself; the lines after it do. It fails if the next caption comes first.

command-show-for = Like `show until`, but keeps playing for a length of model time.
details-show-for = Playback can stop while a message is in flight.

command-pace = How fast the page plays from here on: by events, or at a steady rate.
argument-pace-per-second = with `steady`: the model time played per second; default: 1s

command-label = Names this point in time, for `expect time at=… since=NAME`.

command-expect = Checks a condition.
details-expect = If it does not hold, the story fails and shows the actual values.

command-expect-finding = Fails unless these invariants have been violated by now.
details-expect-finding = A story that switches a rule off must list every violation.
argument-expect-finding-invariant = the invariant's number, such as I-10

command-expect-printed = Fails unless the last output consists of exactly these lines; "" for nothing at all.
argument-expect-printed-line = the exact text of one line

command-expect-printed-line = Fails unless each of these is a whole line of what was printed last.

command-trace-all = Records every step in the output, not only the notable ones.

command-describe-configs = Prints what kafka-configs --describe prints.
argument-describe-configs-name = a topic's name or a broker's number; default: all of the type
argument-describe-configs-all = if true, also lists the modelled settings that still have their default

command-list-topics = Prints what kafka-topics --list prints.

command-log-dirs = Prints what kafka-log-dirs --describe prints.

command-reassign-generate = Prints what kafka-reassign-partitions --generate prints: the current assignment and a
    proposed one.
argument-reassign-generate-brokers = the brokers to spread the replicas over

details-reassign-verify = It works like kafka-reassign-partitions --verify.

details-subscribe = It replaces an earlier subscription.

details-stop-polling = Heartbeats continue until max.poll.interval.ms has passed.

command-given-offsets = Commits offsets for a group that has no members yet, and waits for the commit.
details-given-offsets = If the story has a `restore` line, put this after it.
argument-given-offsets-offset = a partition and its committed offset, such as orders-0@2

command-groups-list = Prints what kafka-consumer-groups --list prints.
argument-groups-list-state = adds each group's state
argument-groups-list-type = adds each group's protocol

details-groups-reset-offsets = As with kafka-consumer-groups --reset-offsets, the group must have no members.

details-groups-delete = Like kafka-consumer-groups --delete, it waits for the answer.

details-transaction-begin = A producer's calls run in order, each when the one before has returned; the story does not
    wait for them.

details-transaction-commit = It returns when the decision is replicated in __transaction_state; the markers follow.

details-transaction-abort = Records that were sent stay in the log; those still in the producer fail.

command-transaction-offsets = Calls sendOffsetsToTransaction() with a consumer's current positions.
details-transaction-offsets = They become its group's committed offsets if the transaction commits.

details-transaction-copy = It writes to a topic the records that a consumer has read since its group's last commit, and
    adds the consumer's positions to the transaction. Commit or abort it next.

command-transaction-init = Repeats initTransactions() after it has timed out.
details-transaction-init = A producer makes the first call when it starts.

command-kafka-transactions-list = Prints every transactional.id with its coordinator and state.
argument-kafka-transactions-list-duration-filter = lists only ids whose last transaction began more than this long ago

command-kafka-transactions-describe = Prints what the coordinator knows of a transactional.id.

command-kafka-transactions-describe-producers = Prints the producers that a partition remembers, and where their open
    transactions start.
argument-kafka-transactions-describe-producers-broker = asks this broker's replica; default: the leader

command-kafka-transactions-find-hanging = Prints the open transactions that have been idle for longer than the time-out
    and that no coordinator will end.
argument-kafka-transactions-find-hanging-topic = the topic to search; required unless broker= is given
argument-kafka-transactions-find-hanging-partition = only this partition of the topic
argument-kafka-transactions-find-hanging-broker = searches the replicas on this broker; default: each partition's leader
argument-kafka-transactions-find-hanging-max-transaction-timeout = the minutes that a transaction must have been idle to
    count as hanging; default: 15

command-kafka-transactions-abort = Writes an abort marker for a hanging transaction into one partition, without its
    coordinator.
argument-kafka-transactions-abort-start-offset = where the transaction starts
argument-kafka-transactions-abort-as = names the answer for `expect` and `print`; default: `answer`

command-kafka-transactions-force-terminate = Makes the coordinator abort the ongoing transaction and fence its producer,
    like forceTerminateTransaction.

command-alias = Names the controller that currently has a role; it keeps the name when the role moves on.
details-alias = You can write an alias or a role wherever you can write c1. The roles are `active`, `standby1` to
    `standby4` (the voters other than the latest leader, by id) and `longest-log`.

details-add-controller = It is an observer until `add-voter`. Needs kraft.version=1.

details-remove-voter = If it is the leader, it resigns once the change is committed.

command-describe-quorum = Prints what kafka-metadata-quorum describe prints.
details-describe-quorum = If separate controllers share ids with brokers, which Kafka does not allow, c1 is printed as
    node 3001.
argument-describe-quorum-report = the report to print; default: status
argument-describe-quorum-human-readable = in the replication report, prints times as `12 ms ago`

command-sweep = Moves the act on the next line through a window of time.
details-sweep = A story has one sweep, after `begin`.
argument-sweep-label = what the act is, in a few words
argument-sweep-over = the longest wait before the act
argument-sweep-at = the wait when the story is played as written; default: half of over=
argument-sweep-show = the moment of each run that the stage shows; default: act

command-compare = Adds a bar to the sweep: the story with other values.
details-compare = Each replaces the value in every line that sets it, so the story must set it somewhere. Without this
    line the sweep has one bar, the story as it is.
argument-compare-label = the bar's name; default: its settings
argument-compare-assignment = a topic's replicas
argument-compare-replication-factor = a topic's number of replicas

command-mark = Labels the sweep's time axis where a condition first holds, as long as the act has not happened.
argument-mark-text = a few words
argument-mark-condition = as in `expect`; a bar in which it never holds has no such label

command-expect-outcomes = States the whole bar of the `compare` line above it.
details-expect-outcomes = Only `check` tests it.
argument-expect-outcomes-outcome = the outcomes from left to right; between two may stand the time since `sweep` at
    which the second begins, or a range

command-verb = A button that plays story lines where the run has come to rest.
details-verb = It is off while one of its lines cannot be carried out. A wait that times out only lets its time pass.
argument-verb-label = the text of the button
argument-verb-if = a condition, as in `expect`, without which the button is off
argument-verb-limit = how often it may be pressed; default: 1
argument-verb-group = a name; presses of all verbs with this name count towards the limit

command-option = One value of a choice: the story with other settings.
details-option = Each replaces the value in every line that sets it, so the story must be written with one option of
    each choice.
argument-option-choice = the name of the choice, which its other options repeat
argument-option-label = the name of this value
argument-option-cost = what it takes of a design's budget; default: 0
argument-option-by = the latency of the story's `slow` lines

command-when = A caption that is shown wherever its condition holds.
details-when = Of several that hold, the first is shown.
argument-when-condition = as in `expect`
argument-when-fails = if true, a design has failed when this is shown at the end of a press

command-design = Makes the story a design challenge.
details-design = The player chooses the options, and a search presses the verbs.
argument-design-budget = the most that the chosen options may cost together; default: 0
argument-design-presses = the most presses in one attack; default: 3
argument-design-closing = the explanation shown when a design has held

command-ask = Pauses playback and asks the viewer for a prediction.
details-ask = The `answer` lines after it are the choices.

command-answer-right = The answer that the run proves.
argument-answer-right-condition = what holds at `reveal` if this answer is right
argument-answer-right-explanation = why it is right, or what would have had to be different

command-answer-wrong = An answer that the run refutes.
argument-answer-wrong-replace = a piece of the story's text; `check` verifies that replacing it makes this answer right
argument-answer-wrong-with = what replaces it; `;` separates lines

command-reveal = Ends a question.
details-reveal = It fails unless the right answer's condition holds and no wrong answer's does.

command-challenge = Makes the story a challenge.
details-challenge = From here on, only the moves that its `move` lines allow can change the cluster.
argument-challenge-task = what the player has to achieve, in one sentence
argument-challenge-text = a description of the situation
argument-challenge-shortest = if true, `check` searches for a solution with fewer moves

command-move = A move that the player may make.
details-move = Waiting and looking are always allowed.
argument-move-line = one line that changes the cluster
argument-move-label = the text of its button; default: the line
argument-move-limit = how often it may be made; default: any number of times
argument-move-mistake = what to tell a player whose mistake this move was

command-goal = A part of the goal.
details-goal = The challenge is solved when all parts hold at once.
argument-goal-for = how long it must have held without a break

command-goal-once = A part of the goal that stays met once its condition has been true.

command-goal-never = A part of the goal that fails permanently as soon as its condition is true.

command-hint = A hint.
details-hint = The player asks for them one by one.

command-solution = Moves and waits that solve the challenge.
details-solution = A further `solution` line continues them.
argument-lines = story lines, separated by `;`

command-trap = A tempting attempt that must lose.
details-trap = Only `check` uses it.

command-ending = Lines that put the player's moves to the test; the goal is judged after them.
details-ending = A further `ending` line continues them.

command-closing = The explanation shown when the challenge is solved.

command-finish = Plays the challenge's ending.
details-finish = No move can follow.
