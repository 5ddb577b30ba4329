# The commands of the story language that menus offer. messages/en/manual/commands.ftl has the others.
#
# command-NAME            what it does, in one sentence
# menu-NAME               its entry in a menu; menu-NAME-of-TARGET is for a menu in which that differs
# argument-…              the help of the arguments that name this id in their definition

command-add-broker = Starts an empty broker.
menu-add-broker = Add a broker
argument-add-broker-id = the new broker's id, such as b4 or 1004; default: the highest id plus one
argument-add-broker-rack = the broker's rack

command-topic = Creates a topic with its partitions and replicas.
menu-topic = Create a topic
argument-topic-partitions = the number of partitions; default: num.partitions
argument-topic-replication-factor = the number of replicas per partition; default: default.replication.factor
argument-as = names the response so that `expect` and `print` can refer to it; if a named request is rejected, the story
    continues

command-create-partitions = Increases the number of partitions.
menu-create-partitions = Add partitions
argument-create-partitions-count = the new total number of partitions
argument-create-partitions-assignment = the replica assignment for the new partitions only; default: chosen by the
    controller

command-delete-topic = Deletes the topic, along with its records and settings.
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
argument-produce-key = the record's key (same as key=)
argument-produce-tombstone = if true, the record has a null value, which deletes its key in a compacted topic
argument-produce-value = the record's value; default: the same as the key
argument-produce-partition = the partition to write to; default: chosen by the partitioner
argument-producer-copy-of = a producer whose process and link faults this one shares
argument-produce-acks = if this differs from the producer's setting, the records are sent by a copy of it with a name
    like shop-acks-1, which shares its process and link faults
argument-produce-enable-idempotence = whether a producer started by this line is idempotent
argument-produce-size = the size of each value (the bytes are counted but not stored); default: the length of its text
argument-produce-count = how many records to send; `{"{"}n{"}"}` in the key or value is replaced with the record's
    number; default: 1
argument-produce-first = the number of the first record; default: 0
argument-produce-digits = pads `{"{"}n{"}"}` with leading zeros to this width
argument-produce-literal = if true, `{"{"}n{"}"}` in the key or value is ordinary text; default: false
argument-produce-rate = records per second; default: all at once
argument-produce-endless = with rate=, keeps sending until `rate PRODUCER 0` pauses it or 100,000 records have been
    sent; default: false
argument-produce-from = the producer; default: `producer`, which is started on first use

command-rate = Changes the rate at which a running `produce … rate=` sends records.
menu-rate = Change its rate
argument-rate-per-second = records per second; 0 pauses sending

command-consume = Assigns a partition to a consumer, which then reads it continuously.
menu-consume = Consume
menu-consume-of-consumer = Read a partition
argument-consume-from = `saved` starts at the last committed offset, or at the earliest offset if there is none;
    default: saved if the consumer has a group.id, otherwise earliest
argument-consume-by = the consumer; default: `consumer`, which is started on first use

command-commit = Commits the consumer's position.
menu-commit = Commit its offset
argument-commit-partition = the partition to commit; a consumer with a group.id can omit this to commit all its
    partitions
argument-commit-offset = the offset to commit; default: the consumer's position
argument-commit-by = the consumer; default: `consumer`
argument-commit-mode = whether to call commitSync() or commitAsync(); default: sync

command-crash = Kills the process, which closes its connections, so clients notice at once.
menu-crash = Crash (kill -9)

command-stop = Hands over leadership, then exits.
menu-stop = Stop (controlled)

command-start = Starts the process with its existing disk.
menu-start = Start

command-roll = Stops a process cleanly, and starts it again at once. For some downtime, use stop and then start.
menu-roll = Restart (controlled)
argument-roll-wait = whether to wait until all its replicas are in sync, or only until it is unfenced; default: isr
argument-roll-background = returns immediately, while the restart goes on; default: false
argument-max = the line fails if a wait takes longer than this; default: 1min

command-pause = Freezes the process until it is resumed.
menu-pause = Pause (long GC)

command-resume = Lets the paused process continue.
menu-resume = Resume

command-power-loss = Loses what is only in memory and closes no connections, so clients wait for a timeout.
menu-power-loss = Power loss (silent: clients time out)

command-lose-disk = Crashes the process and wipes its disk.
menu-lose-disk = Wipe its disk

command-slow-disk = Adds latency to every append.
menu-slow-disk = Slow its disk
argument-slow-disk-by = extra latency per append; 0ms removes it, and with 60s a follower falls out of the ISR

command-retention = Deletes one replica's oldest records, as retention would.
menu-retention = Delete old records
argument-broker = the broker that hosts the replica
argument-retention-below = deletes the records below this offset, but never those at or above the high watermark

command-bandwidth = Limits the throughput of a broker's network and disk.
menu-bandwidth = Limit its bandwidth
argument-bandwidth-rate = bytes per second
argument-bandwidth-only = limits only this device; default: both

command-capacity = Sets the size of a broker's disk.
menu-capacity = Set its disk size
argument-capacity-size = the space available for all logs on one disk
argument-capacity-dir = one of the broker's log.dirs; default: all of them

command-fail-disk = Breaks the disk under one log directory. The broker notices the next time it writes there.
menu-fail-disk = Break one disk
argument-dir = one of the broker's log.dirs

command-repair-disk = Repairs a broken disk and keeps its records. If the broker has taken the disk offline, it needs a
    restart.
menu-repair-disk = Repair a disk

command-replace-disk = Crashes the broker if it is running, and replaces the disk under one log directory with an empty
    one.
menu-replace-disk = Replace one disk

command-hold-replica = Stops one follower from fetching.
menu-hold-replica = Hold a replica back
argument-hold-replica-partition = the replica's partition; default: every partition the broker is following

command-release-replica = Lets a held follower fetch again.
menu-release-replica = Let a replica catch up

command-isolate = Cuts a process off from all other brokers and controllers.
menu-isolate = Isolate

command-split = Cuts every connection between two groups of processes.
menu-split = Split the network

command-cut = Silently blocks all traffic, without notifying either side.
menu-cut = Cut

command-heal = Removes cuts and added latency.
menu-heal = Heal
menu-heal-of-cluster = Heal all connections
argument-heal-connection = the connections to restore; default: all

command-slow = Adds latency to every message.
menu-slow = Slow
argument-slow-by = extra latency per message, in each direction the line specifies; 0ms removes it
argument-slow-where = whether the delay is inside the sender, or begins once a message has left it; default: wire

command-hold = Holds messages just before delivery.
menu-hold = Hold
argument-hold-only = lets responses through, so `hold b2>b1:fetch only=requests` stops b2 from fetching while b1 can
    still fetch from b2

command-release = Delivers the held messages and stops holding new ones.
menu-release = Release

command-step = Lets one held message through in each direction that is being held.
menu-step = Let one through
argument-step-count = how many messages in each direction; default: 1

command-lose = Drops the next message and closes its connection.
menu-lose = Lose the next message

command-reset = Closes the connection and drops any messages in flight.
menu-reset = Reset

command-elect = Triggers a leader election, like kafka-leader-election.
menu-elect = Elect a leader
menu-elect-of-cluster = Elect all leaders
argument-elect-partition = the partition to elect a leader for; default: every partition

command-reassign = Changes which brokers host the partition.
menu-reassign = Move to other brokers
argument-reassign-replicas = the target replicas, with the preferred leader first
argument-reassign-throttle = limits the replication rate, like --throttle, until `reassign verify` clears it; repeat the
    line to change the limit
argument-reassign-additional = if false, the line is rejected while another reassignment is in progress; default: true
argument-reassign-allow-replication-factor-change = whether the replication factor is allowed to change; default: true

command-reassign-cancel = Cancels a reassignment in progress and restores the previous replicas.
menu-reassign-cancel = Cancel the move

command-unregister = Removes the broker from the cluster's metadata.
menu-unregister = Unregister

command-config-topic = Changes a topic's settings.
menu-config-topic = Settings

command-config-cluster = Changes the defaults for all topics and brokers.
menu-config-cluster = Settings

command-config-broker = Changes a running broker's dynamic settings.
menu-config-broker = Replication throttle

command-config-process = Changes the settings of one process.
menu-config-process = Settings

command-config-producer = Changes a producer's settings.
menu-config-producer = Settings

command-config-consumer = Changes a consumer's settings.
menu-config-consumer = Settings

command-describe = Prints the output of kafka-topics --describe.
menu-describe = Describe
menu-describe-of-cluster = Describe every topic
argument-describe-topic = the topic to describe; default: every topic
argument-describe-only = filters the output like the kafka-topics option of this name
argument-exclude-internal = excludes Kafka's internal topics
argument-describe-from = the broker whose metadata is used; default: the controller's metadata

command-get-offsets = Prints the output of kafka-get-offsets.
menu-get-offsets = Get its offsets
menu-get-offsets-of-cluster = Get all offsets
argument-get-offsets-of = a topic or a partition; default: every partition
argument-get-offsets-time = latest, earliest, max-timestamp, earliest-local, latest-tiered, earliest-pending-upload,
    their numeric equivalents -1 to -6, or a timestamp in ms; default: latest

command-reassign-list = Prints the output of kafka-reassign-partitions --list.
menu-reassign-list = List reassignments

command-reassign-verify = Reports the status of a plan, and clears its throttles if no reassignment is in progress.
menu-reassign-verify = Verify the move
argument-reassign-verify-partition = instead of a plan, checks this partition against the target of its reassignment, or
    against its current replicas if none is in progress
argument-reassign-verify-preserve-throttles = whether to keep the throttles after the reassignment has finished;
    default: false

command-print = Prints what the corresponding Kafka tool would have printed so far: kafka-console-producer for a
    producer, kafka-console-consumer for a consumer, or the admin tool for a named request.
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

command-unsubscribe = Gives up the consumer's partitions and leaves the group without committing.
menu-unsubscribe = Leave its group

command-stop-polling = Stops calling poll(), as a busy application would.
menu-stop-polling = Stop calling poll()

command-resume-polling = Resumes calling poll().
menu-resume-polling = Call poll() again

command-groups-describe = Prints the output of kafka-consumer-groups --describe.
menu-groups-describe = Describe
argument-groups-describe-group = the group to describe; default: every group
argument-groups-describe-show = the table to print; default: offsets
argument-groups-describe-verbose = adds epochs and assignments

command-groups-reset-offsets = Resets the group's committed offsets.
menu-groups-reset-offsets = Reset its offsets
argument-group = the group's group.id
argument-groups-reset-offsets-of = a comma-separated list of topics or partitions; default: all that have a committed
    offset
argument-groups-reset-offsets-to = the new offset: earliest, latest, current or a number
argument-groups-reset-offsets-shift-by = instead of to=, moves forward by this many records, or back if negative
argument-groups-reset-offsets-by-duration = instead of to=, moves to the first record that is no older than this
argument-groups-reset-offsets-execute = if true, commits the new offsets and waits for the commit to finish; default: a
    dry run
argument-groups-background = sends one request to the coordinator, and returns immediately without output; default:
    false

command-groups-delete = Deletes an empty group and its offsets.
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

command-add-controller = Starts an additional controller with an empty disk.
menu-add-controller = Start another controller
argument-add-controller-id = the new controller's id, such as c4; default: the highest id plus one

command-add-voter = Promotes a caught-up observer to voter, like kafka-metadata-quorum add-controller.
menu-add-voter = Add to the voters
argument-controller = a controller, by id, role or alias

command-remove-voter = Demotes a voter to observer, like kafka-metadata-quorum remove-controller.
menu-remove-voter = Remove from the voters
