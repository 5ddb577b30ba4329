# The help of commands that only the manual and the story editor show. It is not translated.
# messages/en/help/commands.ftl explains the ids. details-NAME continues the first sentence of a command's help.

command-cluster = Starts a cluster and waits until every broker is unfenced.
details-cluster = Every story starts with this line.
argument-cluster-brokers = the number of brokers, which are named b1, b2 and so on; required unless ids= is given
argument-cluster-ids = the broker ids, if you don't want them numbered from 1
argument-cluster-racks = the rack of each broker, in order, such as a,b,c
argument-cluster-controllers = the number of voters in the KRaft quorum, which are named c1, c2 and so on; by default
    there is no quorum, just a single controller, c1, whose changes commit immediately
argument-cluster-controller-ids = the controller ids, if you don't want them numbered from 1
argument-cluster-process-roles = the controllers' roles; with both roles, c1 and b1 run in the same process
argument-cluster-kraft-version = the KRaft feature level, which must be 1 to add or remove voters; default: 0
argument-cluster-active = the controller that wins the first election; default: the first controller
argument-cluster-quorum-epoch = the epoch of the first election; default: 1
argument-cluster-seed = the seed for random latencies and timeouts; default: 1

details-add-broker = The broker uses the cluster's settings, and hosts no replicas until a new partition or a
    reassignment places one on it.

details-topic = Before `begin`, the command waits for the cluster to settle. After `begin`, it returns immediately.

details-create-partitions = As with kafka-topics --alter --partitions, existing records stay where they are.

details-delete-topic = As with kafka-topics --delete, the name can be reused immediately.

details-producer = The producer is idempotent unless you set acks=0, acks=1, retries=0 or enable.idempotence=false. A
    producer with a transactional.id calls initTransactions() on startup. With client=librdkafka, the producer uses that
    library's defaults and setting names, so idempotence is off unless you enable it.

details-console-producer = Its defaults are retries=3, request.timeout.ms=1500 and linger.ms=1000.

details-consumer = Use `consume` to assign partitions to the consumer. If the consumer has a group.id, you can use
    `subscribe` instead to join the group.

details-produce = The Java client then takes care of metadata, partitioning, batching and retries.

details-commit = A consumer with a group.id commits to its group, and one without saves the position in its own store.
    The command returns immediately.

command-close = Calls close() on a client.
details-close = A consumer exits once it has left its group. A producer exits once all its pending sends have completed.
argument-close-client = a producer or a consumer

command-request-produce = Sends a single raw Produce request to the given broker, without retrying.
argument-request-node = the broker to send the request to
argument-request-produce-acks = the request's acks: 0, 1, all, or any other number; default: all
argument-request-produce-timeout = how long the broker can wait before responding; default: 30s
argument-request-produce-producer-id = the batch's producer id; setting it makes the batch idempotent
argument-request-produce-producer-epoch = the batch's producer epoch; requires producer-id; default: 0
argument-request-produce-sequence = the first record's sequence number; requires producer-id; default: 0
argument-request-produce-transactional = marks the batch as transactional; requires producer-id; default: false
argument-request-produce-timestamp = the records' timestamp in ms; default: the current simulated time
argument-request-produce-corrupt = gives the batch an invalid checksum; default: false
argument-request-as = a name for the response, for use in `expect`; default: `answer`

command-request-write-txn-markers = Ends a transaction in one partition by sending the leader a raw WriteTxnMarkers
    request, as the transaction coordinator would.
argument-request-write-txn-markers-producer-id = the producer whose transaction to end
argument-request-write-txn-markers-producer-epoch = the marker's producer epoch; default: 0
argument-request-write-txn-markers-coordinator-epoch = the transaction coordinator's epoch; default: 0
argument-request-write-txn-markers-transaction-version = with version 2, producer-epoch must be higher than the epoch of
    the transaction's records; default: 2

command-request-fetch = Sends a single raw Fetch request to the given broker.
argument-request-fetch-offset = the offset to fetch from
argument-request-epoch = the leader epoch that the client believes is current; default: not checked
argument-request-fetch-isolation = the isolation level; default: read_uncommitted
argument-request-fetch-reader = the kind of client; `debugging` can read from any replica, up to the log end offset
argument-request-fetch-wait = how long the broker can wait for records; default: 0
argument-request-fetch-last-fetched-epoch = the epoch of the record before the fetch offset, used to detect divergence
argument-request-fetch-rack = the client's client.rack
argument-request-fetch-min-bytes = how many bytes the broker waits for before responding; default: 1

command-request-delete-records = Sends a single raw DeleteRecords request to the given broker, like
    kafka-delete-records.
argument-request-delete-records-before = records below this offset are deleted; default: the high watermark
argument-request-delete-records-timeout = how long the broker can wait for the other replicas; default: 30s

command-move-replica = Asks a broker to move its replica to a different log directory, as log_dirs does in a
    kafka-reassign-partitions plan. To cancel a move, specify the replica's current directory.
argument-move-replica-node = the broker that hosts the replica

command-request-list-offsets = Sends a single raw ListOffsets request to the given broker.

command-request-offset-for-leader-epoch = Sends a single raw OffsetForLeaderEpoch request, which asks where an epoch
    ends in the leader's log.
argument-request-offset-for-leader-epoch-of = the leader epoch to look up

details-crash = As with kill -9, its files and the page cache survive.

details-power-loss = New connections get no response either. After a restart, an old connection is reset when its client
    next sends or retransmits on it. If the process is already down, only its disk is affected. A record is on disk
    once Kafka has flushed it, or once Linux has written the whole log, 35 s after its oldest unwritten append
    (`vm.dirty_expire_centisecs`).

details-slow = The delay begins once a message has left its sender, so the message arrives even if the sender crashes. One
    that is held or only partly transferred hasn't left yet. With where=sender, the delay is inside the sender, like the
    network's default latency, and the message dies with it. A later slow replaces an earlier one of either kind.

details-stop = This is the controlled shutdown that SIGTERM triggers. The command returns immediately.

details-start = The command returns immediately. A restarted consumer resubscribes.

details-roll = If you list several brokers or controllers, they are restarted one at a time.

details-pause = The process keeps its memory and connections, as it would during a long GC pause or after SIGSTOP. A
    message that reaches it stays in its socket, whatever then happens to the sender or the link.

details-resume = The process reads from its sockets first, and then fires any overdue timers.

details-bandwidth = The limit is shared by producer, replication and consumer traffic.

details-capacity = The broker halts at the first append that doesn't fit, leaving its existing records intact. Enlarge
    the disk before you restart the broker.

command-given-topic = Declares a topic that already exists.
details-given-topic = Follow it with the topic's `given partition` lines, and end the declarations with `restore`.
argument-given-topic-name = the topic's name

command-given-partition = Declares a partition that already exists, with the same fields as a row of kafka-topics
    --describe output.
argument-given-partition-name = the partition's name, such as payments-0; partition numbers don't have to be consecutive
argument-given-partition-replicas = the assigned replicas, with the preferred leader first
argument-given-partition-leader = the leader's broker id, or none; default: the first replica in the ISR
argument-given-partition-isr = the in-sync replicas; default: all replicas
argument-given-partition-elr = the eligible leader replicas
argument-given-partition-last-known-elr = the last known leader, if the partition has no leader
argument-given-partition-adding = the replicas being added by an ongoing reassignment
argument-given-partition-removing = the replicas being removed by an ongoing reassignment
argument-given-partition-offline = the replicas in a failed log directory; this is always the last directory in the
    broker's log.dirs

command-restore = Puts the cluster into the state described by the `given` lines.
details-restore = Each partition starts with three records, and replicas outside the ISR and ELR are missing the last
    one. If a replica is outside the ISR even though its broker is running, it doesn't fetch until you run
    `release-replica`.
argument-restore-down = the brokers that are down after a clean shutdown

details-hold-replica = The broker keeps fetching its other partitions. Use this to simulate a backlog or a throttle. The
    hold survives a restart, and ends if the replica becomes the leader.

details-isolate = Clients can still reach the isolated process. If you isolate a rack, the brokers in that rack can
    still reach each other.

details-split = A process that is in neither group can still reach both.

details-cut = TCP keeps retransmitting. Records can even arrive after their sender has given up or crashed, if the link is
    healed within about 53 s.

details-heal = Use it to undo `cut`, `isolate`, `split` and `slow`. What a cut has held back arrives at TCP's next
    retransmission: about 0.2, 0.6, 1.5, 3, 6, 13, 26 or 53 s after it was sent.

details-hold = Use `step` to deliver them one at a time, or `release` to deliver them all.

details-reset = Both sides are notified, and the next message opens a new connection.

details-elect = A `preferred` election chooses the first replica in the assignment. An `unclean` election chooses any
    live replica if the partition has no leader.

command-elect-each = Triggers elections for several partitions in a single request, like kafka-leader-election
    --path-to-json-file.

details-reassign = As with kafka-reassign-partitions --execute, the new replicas copy the log before the old ones are
    deleted. If you pass as= or throttle=, the command behaves like that tool and rejects a target broker that is down.
    Otherwise it behaves like the Admin client, which accepts such a broker.

command-reassign-plan = Reassigns several partitions in a single request.

details-reassign-cancel = This is equivalent to kafka-reassign-partitions --cancel --preserve-throttles.

details-unregister = As with kafka-cluster unregister, if the broker is still running, its heartbeats are rejected until
    it restarts.

details-config-topic = The change goes through the controller. An empty value restores the default.

details-config-cluster = The change goes through the controller. An empty value restores Kafka's default.

details-config-broker = Throttles apply only to the replicas that a topic lists as throttled, and topic defaults apply
    to this broker's own replicas. An empty value removes the setting.

details-config-process = In Kafka this would require a restart, but here the new values take effect the next time the
    process reads them.

details-config-producer = In Kafka you would have to create a new producer, but here the existing one keeps running.

details-config-consumer = In Kafka you would have to create a new consumer, but here the existing one continues from its
    current position.

command-rule = Turns one of Kafka's safety rules on or off in every process.
argument-rule-rule = one of Kafka's safety rules

command-run = Advances simulated time by the given duration.

command-run-to = Advances simulated time to the given point.
details-run-to = The playground writes these lines to record the time of each of your actions.
argument-run-to-time = the time to run to, measured from `begin`
argument-run-to-steps = the number of steps to run from those scheduled for exactly that time

command-run-until = Runs until all the given facts are true, and fails if that takes too long.

command-settle = Runs until the cluster is idle, meaning that no client is waiting, all brokers have the latest
    metadata, and all live replicas have caught up.

command-begin = Marks the end of the setup.
details-begin = Playback starts here, at time zero.

command-say = Shows a caption, which stays on screen until the next one.
argument-say-headline = a headline of up to 12 words that describes the current state
argument-say-text = the reason, or what to watch for next

command-focus = Highlights or reveals parts of the stage while the preceding caption is shown.

command-draw = Selects the layers to draw from this point on, so that a lesson can build up its diagram step by step.

command-show-until = Keeps playback running, with the preceding caption on screen, until the given facts are true, so
    that the diagram matches the caption.
details-show-until = The command doesn't advance time itself, so the following lines must do that. The command fails if
    the story reaches the next caption first.

command-show-for = Like `show until`, but keeps playback running for a fixed amount of simulated time.
details-show-for = This lets you stop playback while a message is in flight.

command-pace = Sets the playback pace from this point on: either event by event or at a steady rate.
argument-pace-per-second = with `steady`, how much simulated time passes per second of playback; default: 1s

command-label = Names the current point in time, so that you can refer to it in `expect time at=… since=NAME`.

command-expect = Checks a condition.
details-expect = If the condition is false, the story fails and reports the actual values.

command-expect-finding = Checks that the given invariants have been violated by this point.
details-expect-finding = A story that turns off a rule must list every violation.
argument-expect-finding-invariant = the invariant's number, such as I-10

command-expect-printed = Checks that the most recent output consists of exactly these lines. Use "" to check for empty
    output.
argument-expect-printed-line = the exact text of one line

command-expect-printed-line = Checks that each argument appears as a complete line in the most recent output.

command-trace-all = Includes every step in the output, instead of only the notable ones.

command-describe-configs = Prints the output of kafka-configs --describe.
argument-describe-configs-name = a topic name or broker id; default: every entity of that type
argument-describe-configs-all = if true, also lists the modelled settings that are still at their defaults

command-list-topics = Prints the output of kafka-topics --list.

command-log-dirs = Prints the output of kafka-log-dirs --describe.

command-reassign-generate = Prints the current assignment and a proposed one, like kafka-reassign-partitions --generate.
argument-reassign-generate-brokers = the brokers to spread the replicas across

details-reassign-verify = This is equivalent to kafka-reassign-partitions --verify.

details-subscribe = This replaces any previous subscription.

details-stop-polling = The consumer keeps sending heartbeats until max.poll.interval.ms expires.

command-given-offsets = Commits offsets for a group that has no members yet, and waits for the commit to complete.
details-given-offsets = If the story has a `restore` line, put this line after it.
argument-given-offsets-offset = a partition and its committed offset, such as orders-0@2

command-groups-list = Prints the output of kafka-consumer-groups --list.
argument-groups-list-state = includes each group's state
argument-groups-list-type = includes each group's protocol

details-groups-reset-offsets = As with kafka-consumer-groups --reset-offsets, the group must have no active members.

details-groups-delete = Like kafka-consumer-groups --delete, the command waits for the response.

details-transaction-begin = A producer's calls run in order, each starting after the previous one returns. The story
    continues without waiting for them.

details-transaction-commit = The call returns once the decision has been replicated in __transaction_state. The markers
    are written afterwards.

details-transaction-abort = Records that have already been sent stay in the log, and any still buffered in the producer
    fail.

command-transaction-offsets = Calls sendOffsetsToTransaction() with a consumer's current positions.
details-transaction-offsets = If the transaction commits, those positions become the group's committed offsets.

details-transaction-copy = The producer writes everything the consumer has read since its group's last commit to the
    target topic, and adds the consumer's positions to the transaction. You then commit or abort the transaction.

command-transaction-init = Retries initTransactions() after a timeout.
details-transaction-init = The producer makes the first call automatically when it starts.

command-kafka-transactions-list = Prints every transactional.id with its coordinator and state.
argument-kafka-transactions-list-duration-filter = lists only ids whose last transaction started more than this long ago

command-kafka-transactions-describe = Prints the coordinator's state for a transactional.id.

command-kafka-transactions-describe-producers = Prints the producers that a partition is tracking, along with the start
    offset of each open transaction.
argument-kafka-transactions-describe-producers-broker = the broker whose replica to query; default: the leader

command-kafka-transactions-find-hanging = Prints hanging transactions: open transactions that have been idle for longer
    than the timeout and that no coordinator is going to complete.
argument-kafka-transactions-find-hanging-topic = the topic to search; required unless broker= is given
argument-kafka-transactions-find-hanging-partition = limits the search to this partition of the topic
argument-kafka-transactions-find-hanging-broker = searches the replicas on this broker; default: each partition's leader
argument-kafka-transactions-find-hanging-max-transaction-timeout = how many minutes a transaction must be idle before it
    counts as hanging; default: 15

command-kafka-transactions-abort = Aborts a hanging transaction by writing an abort marker directly to one partition,
    bypassing the coordinator.
argument-kafka-transactions-abort-start-offset = the offset at which the transaction starts
argument-kafka-transactions-abort-as = a name for the response, for use in `expect` and `print`; default: `answer`

command-kafka-transactions-force-terminate = Makes the coordinator abort the ongoing transaction and fence its producer,
    like forceTerminateTransaction.

command-alias = Gives a name to the controller that currently has the given role. The name stays with that controller
    even if the role moves to another one.
details-alias = You can use an alias or a role anywhere you can use c1. The roles are `active`, `longest-log`, and
    `standby1` to `standby4` (the voters other than the most recent leader, in id order).

details-add-controller = The controller is an observer until you promote it with `add-voter`. Requires kraft.version=1.

details-remove-voter = If that voter is the leader, it resigns once the change is committed.

command-describe-quorum = Prints the output of kafka-metadata-quorum describe.
details-describe-quorum = Kafka doesn't allow a dedicated controller to share an id with a broker, so if the story's ids
    overlap, c1 appears as node 3001.
argument-describe-quorum-report = the report to print; default: status
argument-describe-quorum-human-readable = prints times in the replication report in the form `12 ms ago`

command-sweep = Tries the action on the next line at every moment within a time window.
details-sweep = A story can have only one sweep, which must come after `begin`.
argument-sweep-label = a short description of the action
argument-sweep-over = the longest delay before the action
argument-sweep-at = the delay to use when the story is played normally; default: half of over=
argument-sweep-show = which moment of each run to show on the stage; default: act

command-compare = Adds a bar to the sweep that shows the same story with different settings.
details-compare = Each value overrides the setting on every line that sets it, so the story must already set it
    somewhere. Without a `compare` line, the sweep has a single bar for the story as written.
argument-compare-label = the bar's label; default: its settings
argument-compare-assignment = the topic's replica assignment
argument-compare-replication-factor = the topic's replication factor

command-mark = Adds a label to the sweep's time axis at the point where a condition would first become true if the
    action hadn't happened yet.
argument-mark-text = a short label
argument-mark-condition = a condition, as in `expect`; the label is omitted from any bar in which it is never true

command-expect-outcomes = Lists all the outcomes expected in the bar for the preceding `compare` line.
details-expect-outcomes = The outcomes are verified only by `check`.
argument-expect-outcomes-outcome = the outcomes from left to right; between two outcomes, you can specify when the
    second one starts, as a time or a time range measured from `sweep`

command-verb = Adds a button that runs the given story lines from the point where playback has stopped.
details-verb = The button is disabled whenever one of its lines can't be run. If a wait times out, simulated time still
    advances, but the line doesn't fail.
argument-verb-label = the button's label
argument-verb-if = a condition, as in `expect`, that must be true for the button to be enabled
argument-verb-limit = how many times the button can be pressed; default: 1
argument-verb-group = a group name; pressing any verb in the group counts towards the limit

command-option = Adds an option that the reader can select to run the story with different settings.
details-option = Each value overrides the setting on every line that sets it, so the story as written must match one
    option of each choice.
argument-option-choice = the name of the choice; use the same name for all its options
argument-option-label = the label of this option
argument-option-cost = how much of the design budget this option uses; default: 0
argument-option-by = the latency to use in the story's `slow` lines

command-when = Shows a caption whenever its condition is true.
details-when = If several conditions are true, the first matching caption is shown.
argument-when-condition = a condition, as in `expect`
argument-when-fails = if true, the design fails when this caption is showing after a verb has finished

command-design = Turns the story into a design challenge.
details-design = The player chooses the options, and an automated search then attacks the design by trying sequences of
    verbs.
argument-design-budget = the maximum total cost of the chosen options; default: 0
argument-design-presses = the maximum number of button presses in one attack; default: 3
argument-design-closing = the explanation shown when a design survives

command-ask = Pauses playback and asks the viewer to predict what happens next.
details-ask = The `answer` lines that follow provide the choices.

command-answer-right = Adds the correct answer, which the run must confirm.
argument-answer-right-condition = the condition that is true at `reveal` if this answer is correct
argument-answer-right-explanation = why the answer is correct, or what would have to change to make it correct

command-answer-wrong = Adds an incorrect answer, which the run must disprove.
argument-answer-wrong-replace = some text in the story; `check` verifies that replacing it makes this answer correct
argument-answer-wrong-with = the replacement text, with lines separated by `;`

command-reveal = Ends a question and reveals the answer.
details-reveal = The line fails unless the correct answer's condition is true and all the other answers' conditions are
    false.

command-challenge = Turns the story into a challenge.
details-challenge = From this point on, the cluster can be changed only through the moves listed in `move` lines.
argument-challenge-task = what the player has to achieve, in one sentence
argument-challenge-text = a description of the situation
argument-challenge-shortest = if true, `check` searches for a solution with fewer moves

command-move = Defines a move that the player is allowed to make.
details-move = The player can always wait or inspect the cluster.
argument-move-line = a single story line that changes the cluster
argument-move-label = the button's label; default: the line itself
argument-move-limit = how many times the move can be made; default: unlimited
argument-move-mistake = what to tell the player if this move turns out to be their mistake

command-goal = Adds a goal to the challenge.
details-goal = The challenge is solved when all its goals are met at the same time.
argument-goal-for = how long the condition must stay true without interruption

command-goal-once = Adds a goal that is permanently met as soon as its condition becomes true.

command-goal-never = Adds a goal that permanently fails as soon as its condition becomes true.

command-hint = Adds a hint.
details-hint = The player can request hints one at a time.

command-solution = Lists the moves and waits that solve the challenge.
details-solution = A long solution can be split across several `solution` lines.
argument-lines = story lines, separated by `;`

command-trap = Describes an approach that looks tempting but must not solve the challenge.
details-trap = This line is used only by `check`.

command-ending = Lists story lines that put the player's moves to the test. The goals are evaluated after these lines
    have run.
details-ending = A long ending can be split across several `ending` lines.

command-closing = Sets the explanation that is shown when the challenge is solved.

command-finish = Plays the challenge's ending.
details-finish = No more moves are allowed after that.
