# The commands of the story language that menus offer. messages/en/manual/commands.ftl has the others.
#
# command-NAME            what it does, in one sentence
# menu-NAME               its entry in a menu; menu-NAME-of-TARGET is for a menu in which that differs
# argument-…              the help of the arguments that name this id in their definition

command-add-broker = Starts an empty broker.
menu-add-broker = Add a broker
argument-add-broker-id = the new broker's id, such as b4 or 1004; default: one above the highest
argument-add-broker-rack = the broker's rack

command-topic = Creates a topic with its partitions and replicas.
menu-topic = Create a topic
argument-topic-partitions = the number of partitions; default: num.partitions
argument-topic-replication-factor = the number of replicas of each partition; default: default.replication.factor
argument-as = names the answer for `expect` and `print`; if a named request is refused, the story continues

command-create-partitions = Raises the number of partitions.
menu-create-partitions = Add partitions
argument-create-partitions-count = the number of partitions afterwards
argument-create-partitions-assignment = the replicas of the new partitions only; default: chosen by the controller

command-delete-topic = Deletes the topic with its records and settings.
menu-delete-topic = Delete the topic

command-producer = Starts a Java producer.
menu-producer = Add a producer

command-console-producer = Starts kafka-console-producer.
menu-console-producer = Add a console producer

command-consumer = Starts a Java consumer.
menu-consumer = Add a consumer

command-produce = Passes records to a producer's send().
menu-produce = Produce
menu-produce-of-producer = Send records
argument-produce-key = the record's key, the same as key=
argument-produce-tombstone = true gives it a null value, which deletes its key in a compacted topic
argument-produce-value = the record's value; default: the key's text
argument-produce-partition = the partition to write to; default: chosen by the partitioner
argument-produce-acks = if it differs from the producer's setting, a second producer named like shop-acks-1 sends the
    records
argument-produce-enable-idempotence = whether a producer that this line starts is idempotent
argument-produce-size = the size of each value; the bytes are counted but not stored; default: the length of its text
argument-produce-count = how many records; `{"{"}n{"}"}` in key and value is each one's number; default: 1
argument-produce-first = number of the first record; default: 0
argument-produce-digits = pads `{"{"}n{"}"}` with leading zeros to this width
argument-produce-rate = records per second; default: all at once
argument-produce-endless = with rate=, sends until `rate PRODUCER 0` pauses it, or for 100,000 records; default: false
argument-produce-from = the producer; default: `producer`, started on first use

command-rate = Changes how many records per second a producer sends in a running `produce … rate=`.
menu-rate = Change its rate
argument-rate-per-second = records per second; 0 pauses the sending

command-consume = Assigns a partition to a consumer, which keeps reading it.
menu-consume = Consume
menu-consume-of-consumer = Read a partition
argument-consume-from = `saved` starts at the last commit, or at the earliest offset if there is none; default: saved
    with a group.id, else earliest
argument-consume-by = the consumer; default: `consumer`, started on first use

command-commit = Saves the consumer's position.
menu-commit = Commit its offset
argument-commit-partition = the partition to commit; a consumer with a group.id may omit it to commit all its partitions
argument-commit-offset = the offset to commit; default: the consumer's position
argument-commit-by = the consumer; default: `consumer`
argument-commit-mode = whether to call commitSync() or commitAsync(); default: sync

command-crash = Ends the process at once.
menu-crash = Crash (kill -9)

command-stop = Hands over leadership, then exits.
menu-stop = Stop (controlled)

command-start = Starts the process with its old disk.
menu-start = Start

command-roll = Stops a process, starts it again, and waits until it is back.
menu-roll = Restart (controlled)
argument-roll-wait = continue when all its replicas are in sync, or as soon as it is unfenced; default: isr
argument-max = the line fails if a wait takes longer; default: 1min

command-pause = Freezes the process until it is resumed.
menu-pause = Pause (long GC)

command-resume = Lets the paused process continue.
menu-resume = Resume

command-power-loss = Crashes the process and discards the records that it has not flushed to disk.
menu-power-loss = Power loss

command-lose-disk = Crashes the process and wipes its disk.
menu-lose-disk = Wipe its disk

command-slow-disk = Adds latency to every append.
menu-slow-disk = Slow its disk
argument-slow-disk-by = extra latency per append; 0ms removes it

command-retention = Deletes one replica's oldest records, as retention would.
menu-retention = Delete old records
argument-broker = the broker that has the replica
argument-retention-below = records below this offset are deleted, but none at or above the high watermark

command-bandwidth = Limits how fast a broker's network and disk move records.
menu-bandwidth = Limit its bandwidth
argument-bandwidth-rate = bytes per second
argument-bandwidth-only = the one device to limit; default: both

command-capacity = Sets the size of a broker's disk.
menu-capacity = Set its disk size
argument-capacity-size = the space for all logs on one disk
argument-capacity-dir = one of its log.dirs; default: each of them

command-fail-disk = Breaks the disk of one log directory. The broker notices at its next write there.
menu-fail-disk = Break one disk
argument-dir = one of the broker's log.dirs

command-repair-disk = Makes a broken disk work again, with its records. A broker that took it offline needs a restart.
menu-repair-disk = Repair a disk

command-replace-disk = Crashes the broker if it runs, and puts an empty disk under one log directory.
menu-replace-disk = Replace one disk

command-hold-replica = Stops one follower from fetching.
menu-hold-replica = Hold a replica back
argument-hold-replica-partition = the replica's partition; default: all that the broker follows

command-release-replica = Lets a held follower fetch again.
menu-release-replica = Let a replica catch up

command-isolate = Cuts a process off from all other brokers and controllers.
menu-isolate = Isolate

command-split = Cuts every connection between two groups of processes.
menu-split = Split the network

command-cut = Blocks all traffic, without telling either side.
menu-cut = Cut

command-heal = Removes cuts and added latency.
menu-heal = Heal
menu-heal-of-cluster = Heal all connections
argument-heal-connection = the connections to restore; default: all

command-slow = Adds latency to every message.
menu-slow = Slow
argument-slow-by = extra latency per message, in each direction that the line names; 0ms removes it

command-hold = Holds messages just before delivery.
menu-hold = Hold
argument-hold-only = lets responses pass: `hold b2>b1:fetch only=requests` stops b2 from fetching, while b1 still
    fetches from b2

command-release = Delivers held messages and stops holding.
menu-release = Release

command-step = Lets held messages through, one in each held direction.
menu-step = Let one through
argument-step-count = how many messages in each direction; default: 1

command-lose = Drops the next message and closes its connection.
menu-lose = Lose the next message

command-reset = Closes the connection and drops messages in flight.
menu-reset = Reset

command-elect = Asks the controller for an election, like kafka-leader-election.
menu-elect = Elect a leader
menu-elect-of-cluster = Elect all leaders
argument-elect-partition = the partition that elects a leader; default: every partition

command-reassign = Changes which brokers hold the partition.
menu-reassign = Move to other brokers
argument-reassign-replicas = the target replicas, the preferred leader first
argument-reassign-throttle = limits the copying, like --throttle, until `reassign verify` clears it; repeat the line to
    change it
argument-reassign-additional = if false, the line is refused while another reassignment is running; default: true
argument-reassign-allow-replication-factor-change = whether the number of replicas may change; default: true

command-reassign-cancel = Cancels a running reassignment and restores the previous replicas.
menu-reassign-cancel = Cancel the move

command-unregister = Removes the broker from the cluster's metadata.
menu-unregister = Unregister

command-config-topic = Changes settings of a topic.
menu-config-topic = Settings

command-config-cluster = Changes the defaults for all topics and brokers.
menu-config-cluster = Settings

command-config-broker = Changes dynamic settings of one running broker.
menu-config-broker = Replication throttle

command-config-process = Changes settings of one process.
menu-config-process = Settings

command-config-producer = Changes settings of a producer.
menu-config-producer = Settings

command-config-consumer = Changes settings of a consumer.
menu-config-consumer = Settings

command-describe = Prints what kafka-topics --describe prints.
menu-describe = Describe
menu-describe-of-cluster = Describe every topic
argument-describe-topic = the topic to describe; default: every topic
argument-describe-only = prints only what this option of kafka-topics selects
argument-exclude-internal = leaves out Kafka's own topics
argument-describe-from = the broker that answers from its own metadata; default: the controller's metadata

command-get-offsets = Prints what kafka-get-offsets prints.
menu-get-offsets = Get its offsets
menu-get-offsets-of-cluster = Get all offsets
argument-get-offsets-of = a topic or a partition; default: every partition
argument-get-offsets-time = latest, earliest, max-timestamp, earliest-local, latest-tiered, earliest-pending-upload,
    their numbers -1 to -6, or a timestamp in ms; default: latest

command-reassign-list = Prints what kafka-reassign-partitions --list prints.
menu-reassign-list = List reassignments

command-reassign-verify = Reports on a plan, and clears its throttles if no reassignment is running.
menu-reassign-verify = Verify the move
argument-reassign-verify-partition = instead of a plan: checks this partition against the target of its running move, or
    else its current replicas
argument-reassign-verify-preserve-throttles = whether the throttles stay after the reassignment has finished; default:
    false

command-print = Prints the output so far of Kafka's matching tool: kafka-console-producer for a producer,
    kafka-console-consumer for a consumer, or the admin tool for a named request.
menu-print = Show in the console
argument-print-name = a producer, a consumer, or a request named with as=
argument-print-print-timestamp = prints each record's timestamp; default: false
argument-print-print-partition = prints each record's partition; default: false
argument-print-print-offset = prints each record's offset; default: false
argument-print-print-epoch = prints each record's leader epoch; default: false
argument-print-print-headers = prints each record's headers; default: false
argument-print-print-key = prints each record's key; default: false
argument-print-print-value = prints each record's value; default: true
argument-print-max-messages = the consumer exits after this many records

command-subscribe = Joins the group and reads the assigned partitions.
menu-subscribe = Subscribe
argument-by = a consumer with a group.id

command-unsubscribe = Gives up its partitions and leaves the group, without a commit.
menu-unsubscribe = Leave its group

command-stop-polling = Stops calling poll(), as a busy application would.
menu-stop-polling = Stop calling poll()

command-resume-polling = The application calls poll() again.
menu-resume-polling = Call poll() again

command-groups-describe = Prints what kafka-consumer-groups --describe prints.
menu-groups-describe = Describe
argument-groups-describe-group = the group to describe; default: every group
argument-groups-describe-show = the table to print; default: offsets
argument-groups-describe-verbose = adds epochs and assignments

command-groups-reset-offsets = Moves the group's committed offsets.
menu-groups-reset-offsets = Reset its offsets
argument-group = the group's group.id
argument-groups-reset-offsets-of = topics or partitions, separated by commas; default: all that have an offset
argument-groups-reset-offsets-to = the new offset: earliest, latest, current or a number
argument-groups-reset-offsets-shift-by = instead of to=: moves forward by this many records, or back if negative
argument-groups-reset-offsets-by-duration = instead of to=: moves to the first record that is at most this old
argument-groups-reset-offsets-execute = if true, commits the new offsets and waits for the commit; default: a dry run

command-groups-delete = Deletes a group that has no members, with its offsets.
menu-groups-delete = Delete the group

command-transaction-begin = Calls beginTransaction().
menu-transaction-begin = Begin a transaction
argument-producer = a producer with a transactional.id

command-transaction-commit = Calls commitTransaction().
menu-transaction-commit = Commit its transaction

command-transaction-abort = Calls abortTransaction().
menu-transaction-abort = Abort its transaction

command-transaction-copy = Begins a read-process-write transaction.
menu-transaction-copy = Copy a consumer's records in a transaction

command-add-controller = Starts one more controller with an empty disk.
menu-add-controller = Start another controller
argument-add-controller-id = the new controller's id, such as c4; default: one above the highest

command-add-voter = Promotes a caught-up observer to voter, like kafka-metadata-quorum add-controller.
menu-add-voter = Add to the voters
argument-controller = a controller, by id, role or alias

command-remove-voter = Turns a voter into an observer, like kafka-metadata-quorum remove-controller.
menu-remove-voter = Remove from the voters
