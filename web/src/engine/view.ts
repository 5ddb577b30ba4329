// The engine's view types. Written by `npm run bless` from crates/view; do not edit.

export type Board = { 
/**
 * Steps applied since the run began; a position of the time line.
 */
position: number, time: number, controllers: Array<ControllerView>, brokers: Array<BrokerView>, 
/**
 * Of a small board all; of a larger one those in sight and those that are open.
 */
partitions: Array<PartitionView>, partitionCount: number, 
/**
 * Topic summaries, present only when not all partitions are included.
 */
topics: Array<TopicView>, producers: Array<ProducerView>, consumers: Array<ConsumerView>, messages: Array<MessageView>, parked: Array<ParkedView>, links: Array<LinkView>, 
/**
 * Rules of Kafka that are switched off, as a story writes them.
 */
rulesOff: Array<string>, 
/**
 * Absent with the lone controller.
 */
quorum?: QuorumView, groups?: Array<GroupView>, 
/**
 * Clients that have sent raw Produce requests.
 */
rawClients?: Array<RawClientView>, };

export type ControllerView = { node: string, state: ProcessState, active: boolean, 
/**
 * Where its metadata log ends.
 */
metadataOffset: number, };

export type QuorumView = { state: 'active' | 'electing' | 'no-majority', voters: number, 
/**
 * How many voters an election or a commit needs.
 */
majority: number, 
/**
 * Voters can be added and removed (KIP-853).
 */
dynamic: boolean, 
/**
 * In the order of the board's controllers.
 */
members: Array<QuorumMemberView>, };

export type QuorumFact = { "kind": "active", node: string, epoch: number, reached: number, voters: number, needed: number, } | { "kind": "no-majority", reached: number, voters: number, needed: number, } | { "kind": "electing" } | { "kind": "follows", node: string, leader: string, epoch: number, isVoter: boolean, } | { "kind": "leads", node: string, epoch: number, isActive: boolean, } | { "kind": "asks-for-votes", node: string, epoch: number, preVote: boolean, granted: number, refused: number, needed: number, } | { "kind": "resigned", node: string, epoch: number, } | { "kind": "knows-no-leader", node: string, } | { "kind": "on-another-disk", node: string, } | { "kind": "uncommitted", node: string, records: number, } | { "kind": "times-out", node: string, role: string, endsIn: number, } | { "kind": "answer-waits", node: string, api: string, offset: number, highWatermark: number, } | { "kind": "knows-old-leader", node: string, leader: string, };

export type GroupFact = { "kind": "lag", group: string, partition: string, committed: number | null, highWatermark: number | null, } | { "kind": "only-markers" } | { "kind": "pending-in-transaction", offset: number, } | { "kind": "nobody-reads", partition: string, members: number, } | { "kind": "reads", consumer: string, position: number | null, } | { "kind": "next-commit", consumer: string, 
/**
 * `None` without `enable.auto.commit`.
 */
dueIn: number | null, } | { "kind": "committing", consumer: string, } | { "kind": "committed", consumer: string, } | { "kind": "commit-failed", consumer: string, exception: string, error: string, } | { "kind": "is", group: string, state: string | null, epoch: number, members: number, } | { "kind": "last-change", cause: string, member: string | null, ago: number, } | { "kind": "initial-delay", endsIn: number, } | { "kind": "waits-for", consumer: string, api: string, toGiveUp: Array<string>, } | { "kind": "abandoned", consumer: string, } | { "kind": "session-ends", consumer: string, endsIn: number, } | { "kind": "next-heartbeat", consumer: string, dueIn: number, } | { "kind": "not-polling", consumer: string, leavesIn: number | null, } | { "kind": "throws", consumer: string, exception: string, } | { "kind": "not-fetching", consumer: string, phase: string, } | { "kind": "spare", consumer: string, } | { "kind": "lives-in", group: string, partition: string, } | { "kind": "partition-missing", partitions: number, } | { "kind": "loading", broker: number, } | { "kind": "seeks-coordinator", consumer: string, };

export type QuorumMemberView = { node: string, 
/**
 * The broker that runs in the same process.
 */
broker: number | null, isVoter: boolean, 
/**
 * None while it is down.
 */
role: 'leader' | 'follower' | 'observer' | 'unattached' | 'prospective' | 'candidate' | 'resigned' | null, epoch: number, follows: string | null, votedFor: string | null, 
/**
 * The votes or pre-votes that it has collected, its own included.
 */
votes: number, highWatermark: number | null, 
/**
 * Records in its log that the quorum has not committed.
 */
uncommitted: number, 
/**
 * The newest batches that change something.
 */
batches: Array<MetadataBatchView>, };

export type MetadataBatchView = { 
/**
 * Its number among the batches of this log that change something.
 */
index: number, offset: number, records: number, epoch: number, change: MetadataChange, 
/**
 * The topic, process or ISR that the change names.
 */
subject: string, 
/**
 * It is below the high watermark that this controller knows; none while it knows none.
 */
committed: boolean | null, 
/**
 * The quorum has committed something else in its place, so it will be truncated.
 */
diverges: boolean, };

export type MetadataChange = "elected" | "voters" | "registered" | "unregistered" | "fenced" | "unfenced" | "stopping" | "topic" | "deleted" | "leader" | "isr" | "replicas" | "config" | "producer-ids";

export type GroupView = { name: string, 
/**
 * `classic` or `consumer`.
 */
protocol: string, 
/**
 * Kafka's name of it; none while no coordinator knows the group.
 */
state: string | null, 
/**
 * The generation, or the group epoch.
 */
epoch: number, 
/**
 * The partition of `__consumer_offsets` that stores the group.
 */
storedIn: string | null, 
/**
 * The running leader of that partition.
 */
coordinator: number | null, loading: boolean, members: Array<MemberView>, offsets: Array<GroupOffsetView>, 
/**
 * The sum of the lags that are known.
 */
lag: number | null, };

export type MemberView = { node: string, 
/**
 * The coordinator counts it as a member, which outlasts a crash by the session time-out.
 */
listed: boolean, 
/**
 * Its partitions according to the coordinator.
 */
owns: Array<string>, 
/**
 * Its application calls poll().
 */
polling: boolean, };

export type GroupOffsetView = { partition: string, 
/**
 * The committed offset.
 */
saved: number | null, 
/**
 * Sent within a transaction that has not ended.
 */
pending: number | null, 
/**
 * The leader's high watermark minus the committed offset, as kafka-consumer-groups prints it.
 */
lag: number | null, };

export type TransactionView = { id: string, 
/**
 * As the producer has it; none while it is down.
 */
state: 'initializing' | 'ready' | 'in-transaction' | 'committing' | 'aborting' | 'abortable-error' | 'fatal-error' | null, 
/**
 * What its last transactional call threw.
 */
exception: string | null, 
/**
 * None while no coordinator knows the id.
 */
coordinated: CoordinatorTxnView | null, };

export type CoordinatorTxnView = { broker: number, 
/**
 * A partition of `__transaction_state`.
 */
storedIn: string, state: string, producerId: number, producerEpoch: number, partitions: Array<string>, };

export type HolderView = { producerId: number, node: string | null, 
/**
 * No coordinator will ever end it.
 */
hanging: boolean, };

export type RecordNature = "open" | "committed" | "aborted" | "commit-marker" | "abort-marker";

export type ProcessState = "starting" | "running" | "fenced" | "stopping" | "paused" | "down";

export type BrokerView = { node: string, id: number, rack: string | null, state: ProcessState, 
/**
 * As the controller has it.
 */
fenced: boolean, brokerEpoch: number, 
/**
 * Metadata records it has applied; fewer than the controller's log holds means it is behind.
 */
metadataOffset: number, metadataBehind: number, 
/**
 * How many partitions the controller says it leads.
 */
leads: number, 
/**
 * Extra time its disk takes per append, in µs.
 */
slowDisk: number, 
/**
 * Of its last heartbeat that the controller has got; none while it has no session.
 */
lastHeartbeat: number | null, 
/**
 * When its session ends if no other heartbeat arrives; none while it has none.
 */
sessionEnds: number | null, };

export type TopicView = { name: string, 
/**
 * Partitions that match the filter; all without one.
 */
matching: number, noLeader: number, underMinIsr: number, 
/**
 * Not counting those that are under min ISR.
 */
underReplicated: number, 
/**
 * A letter for each partition: `w` well, `u` under-replicated, `m` under min ISR, `n` no leader.
 */
health: string, };

export type PartitionView = { 
/**
 * `orders.placed-0`
 */
name: string, 
/**
 * Which row it is, from 0, of those that are not folded away; none when it has no row and is only open.
 */
row: number | null, topic: string, partition: number, 
/**
 * The controller's record.
 */
leader: number | null, leaderEpoch: number, partitionEpoch: number, 
/**
 * The assignment; the first is the preferred leader.
 */
assigned: Array<number>, isr: Array<number>, elr: Array<number>, lastKnownElr: Array<number>, 
/**
 * As it is set.
 */
minInsyncReplicas: number, 
/**
 * min.insync.replicas, capped at the number of replicas.
 */
effectiveMinInsyncReplicas: number, 
/**
 * acks=all is refused, and the high watermark stands.
 */
underMinIsr: boolean, 
/**
 * A replica is outside the ISR, not counting those that a reassignment is adding.
 */
underReplicated: boolean, 
/**
 * In the order of the assignment.
 */
replicas: Array<ReplicaView>, 
/**
 * Of an open partition: the last few records that it has lost, by offset.
 */
lost?: Array<LostRecordView>, };

export type ReplicaRole = "leader" | "follower" | "offline";

export type RoleStatus = "leads" | "believes-to-lead" | "unaware" | "follows" | "follows-in-other-epoch" | "offline";

export type IsrMembership = "in" | "out" | "joining" | "leaving";

export type ReplicaView = { broker: number, 
/**
 * What this replica itself believes it is.
 */
role: ReplicaRole, standing: RoleStatus, 
/**
 * The controller's record names it the leader, whatever it believes or whether it is up.
 */
named: boolean, 
/**
 * The leader epoch it acts in.
 */
leaderEpoch: number, membership: IsrMembership, inElr: boolean, 
/**
 * A reassignment that is under way adds this replica.
 */
adding: boolean, 
/**
 * A reassignment that is under way removes this replica when it ends.
 */
removing: boolean, preferred: boolean, logStartOffset: number, logEndOffset: number, 
/**
 * As this replica knows it; none when its process is down.
 */
highWatermark: number | null, lastStableOffset: number | null, 
/**
 * Records by which its log is shorter than that of the leader on record, or without one than the longest.
 */
behind: number, 
/**
 * Everything below is flushed to disk.
 */
flushed: number, 
/**
 * There is nothing above that.
 */
allFlushed: boolean, 
/**
 * From here on its log is not that of the leader on record: it will be truncated when it follows that leader.
 */
divergesAt: number | null, 
/**
 * Of an open partition the newest records, oldest first; at most as many as were asked for.
 */
records: Array<RecordView>, epochs: Array<EpochView>, 
/**
 * Of a follower: its log end offset as the leader knows it from its last fetch; -1 before the first in this epoch.
 */
leaderKnows: number | null, 
/**
 * Of a follower: the leader's high watermark waits for it.
 */
counts: boolean, 
/**
 * Of a follower: when the leader last found it caught up.
 */
caughtUpAt: number | null, 
/**
 * The same, only while the leader considers it behind.
 */
behindSince: number | null, 
/**
 * For a lagging ISR member: the time after which the leader's next check removes it.
 */
lagEnds: number | null, 
/**
 * Of a leader: who holds back its last stable offset.
 */
holder?: HolderView, 
/**
 * Of an open partition, while the log ends where it was last cut: the first few records that went.
 */
cut?: Array<LostRecordView>, };

export type EpochView = { epoch: number, startOffset: number, };

export type RecordView = { offset: number, epoch: number, key: string | null, value: string | null, 
/**
 * Of an idempotent producer's record.
 */
sequence?: number, headers: Array<HeaderView>, 
/**
 * ms since the story's begin.
 */
timestamp: number, 
/**
 * Who sent it, and which of its records it was. Empty for markers and coordinators' records.
 */
producer: string, n: number, 
/**
 * It is below the high watermark that this replica knows; none when its process is down.
 */
committed: boolean | null, 
/**
 * The record is flushed to this replica's disk.
 */
flushed: boolean, 
/**
 * The log of the leader on record does not have it: it goes when this replica follows that leader.
 */
diverges: boolean, 
/**
 * Absent for a plain record.
 */
nature?: RecordNature, 
/**
 * Of a coordinator's record: the offset or the state that it stores, in one word.
 */
gist?: string, 
/**
 * Its key, or a letter. Absent for markers and coordinators' records.
 */
name?: string, mark?: RecordMark, };

export type RecordMark = "lost" | "duplicate" | "reordered" | "stored" | "missed";

export type SendResult = "waiting" | "retrying" | "written" | "sent" | "failed" | "unknown";

export type SentRecordView = { name: string, 
/**
 * Which of the producer's records it is.
 */
n: number, sentAt: number, 
/**
 * The position of the act that sent it.
 */
act: number, 
/**
 * Of the leader that appended it last.
 */
epoch: number | null, result: SendResult, 
/**
 * How many times it was sent.
 */
attempts: number, 
/**
 * Of a written record: the offset that the producer was told.
 */
offset: number | null, 
/**
 * Of a failed one: Kafka's name of the error.
 */
error: string | null, mark: RecordMark | null, };

export type RawClientView = { node: string, told: Array<SentRecordView>, };

export type ReadView = { name: string, partition: string, offset: number, epoch: number, mark: RecordMark | null, };

export type LostRecordView = { name: string, 
/**
 * Where it was. Another record may have that offset now.
 */
offset: number, };

export type HeaderView = { key: string, value: string, };

export type ProducerView = { node: string, 
/**
 * `0`, `1` or `all`.
 */
acks: string, 
/**
 * Records handed to send() so far.
 */
sent: number, acknowledged: number, failed: number, 
/**
 * Waiting in the accumulator (linger, metadata or back-off).
 */
waiting: number, 
/**
 * In requests without an answer yet.
 */
inFlight: number, 
/**
 * Absent while it runs.
 */
state?: ProcessState, transaction?: TransactionView, 
/**
 * Its newest records and older ones that are marked, oldest first.
 */
told?: Array<SentRecordView>, };

export type ConsumerView = { node: string, isolation: string, partitions: Array<ConsumerPositionView>, 
/**
 * For each open partition, in the order read: its newest records and older ones that are marked.
 */
read?: Array<ReadView>, 
/**
 * Absent while it runs.
 */
state?: ProcessState, };

export type ConsumerPositionView = { partition: string, 
/**
 * The next offset it will read; none until it is known.
 */
position: number | null, 
/**
 * Its group's committed offset, or without a group what is in its own store.
 */
saved: number | null, 
/**
 * High watermark of the last answer minus position.
 */
lag: number | null, 
/**
 * Whom it asks: the leader, or the follower that the leader has sent it to (KIP-392). Before it knows of one, the leader on
 * record.
 */
readsFrom: number | null, };

export type MessageKind = "produce" | "produce-answer" | "fetch" | "fetch-answer" | "consumer-fetch" | "consumer-fetch-answer" | "alter-partition" | "alter-partition-answer" | "heartbeat" | "heartbeat-answer" | "registration" | "registration-answer" | "metadata-fetch" | "metadata-fetch-answer" | "metadata" | "metadata-answer" | "other" | "other-answer";

export type MessageView = { 
/**
 * Stays the same while the message is on its way.
 */
key: string, kind: MessageKind, 
/**
 * Kafka's name of the API.
 */
api: string, from: string, to: string, sentAt: number, 
/**
 * None while it is held on its way.
 */
deliverAt: number | null, held: boolean, 
/**
 * What it carries, per partition.
 */
parts: Array<MessagePartView>, 
/**
 * Decoded fields, in Kafka's order and names: of a message that is not opened only the first few.
 */
fields: Array<FieldView>, 
/**
 * Routine traffic: an empty fetch or a heartbeat.
 */
idle: boolean, };

export type MessagePartView = { partition: string, 
/**
 * The offset asked for, of a Fetch.
 */
fetchOffset: number | null, 
/**
 * Offset of the first record it carries, or was given.
 */
baseOffset: number | null, records: number, leaderEpoch: number | null, 
/**
 * The high watermark an answer carries.
 */
highWatermark: number | null, 
/**
 * Of an answer with an error: Kafka's name of it.
 */
error: string | null, 
/**
 * Of the first three records. A marker has an empty name.
 */
names?: Array<string>, };

export type MessageTrace = { message: MessageView, 
/**
 * The position after the step in which it arrived or was lost; none while it is on its way at the end of the interval.
 */
ended: number | null, 
/**
 * It was not delivered: its connection closed, or its receiver was down.
 */
lost: boolean, };

export type FieldView = { name: string, value: string, };

export type ParkedKind = "produce" | "fetch" | "consumer-fetch";

export type ParkedView = { key: string, kind: ParkedKind, broker: number, from: string, since: number, until: number, parts: Array<ParkedPartView>, };

export type ParkedPartView = { partition: string, 
/**
 * A fetch waits for a record at this offset; a produce for the high watermark to reach it.
 */
offset: number, };

export type LinkView = { from: string, to: string, 
/**
 * `fetch`, `client`, …; all purposes when none.
 */
purpose: string | null, state: LinkState, 
/**
 * Of a slowed connection: the µs that it adds to each message.
 */
delay?: number, };

export type LinkState = "cut" | "held" | "slow";

export type TimedEvent = { 
/**
 * The position after the step.
 */
position: number, time: number, event: Event, 
/**
 * The name of the rule that it follows, an `EventRule`.
 */
rule: string, };

export type FetchProgress = "first" | "more" | "less";

export type OutOfSyncView = { broker: number, logEndOffset: number, 
/**
 * µs since the leader last found it caught up.
 */
behindFor: number, };

export type Ledger = { position: number, counts: LedgerCounts, 
/**
 * Newest first: the newest, then of the older ones those that are lost or there twice.
 */
rows: Array<LedgerRow>, 
/**
 * Records without a row.
 */
folded: number, 
/**
 * Of these, lost or there twice.
 */
foldedHarmed: number, costs: Costs, };

export type LedgerCounts = { sent: number, waiting: number, uncommitted: number, committed: number, undecided: number, notStored: number, lost: number, 
/**
 * Lost although the producer reported success (with acks=0: sent).
 */
lostThoughPromised: number, duplicated: number, 
/**
 * In the leader's log, and part of an aborted transaction.
 */
aborted: number, };

export type LedgerRow = { producer: string, 
/**
 * Which of its records; counted from 0.
 */
n: number, 
/**
 * As on the stage: its key, or a letter.
 */
name: string, key: string | null, value: string | null, 
/**
 * None as long as it is not known.
 */
topic: string | null, partition: string | null, 
/**
 * `0`, `1` or `all`.
 */
acks: string, sentAt: number, 
/**
 * Produce requests that carried it.
 */
attempts: number, told: ProducerResult, fate: Fate, 
/**
 * `open`, `committed` or `aborted`, by the markers in the leader's log; none outside transactions.
 */
transaction: string | null, 
/**
 * Where it lies, or lay, in the log of a leader; several when it was appended again.
 */
places: Array<LedgerPlace>, 
/**
 * Of the replicas the partition has now, and of others that hold it.
 */
copies: Array<LedgerCopy>, 
/**
 * When a leader's high watermark first passed it.
 */
committedAt: number | null, 
/**
 * A consumer that asks the leader for it gets it.
 */
readable: boolean, readBy: Array<string>, 
/**
 * Logs it went from, oldest first.
 */
removed: Array<LedgerRemoval>, loss: LedgerLoss | null, 
/**
 * Settings that would have prevented the duplicate; none if there is no duplicate.
 */
onceWith: Array<Array<SettingValue>> | null, };

export type Fate = "waiting" | "uncommitted" | "committed" | "undecided" | "not-stored" | "lost";

export type ProducerResult = { "kind": "nothing" } | { "kind": "acknowledged", offset: number, at: number, after: number, } | { "kind": "unasked", at: number, after: number, } | { "kind": "failed", error: string, at: number, after: number, } | { "kind": "timed-out", everSent: boolean, at: number, after: number, } | { "kind": "unknown", at: number, after: number, };

export type LedgerPlace = { offset: number, epoch: number, 
/**
 * The leader that appended it, and when.
 */
broker: number, at: number, 
/**
 * The acting leader's log holds it there.
 */
holds: boolean, };

export type LedgerCopy = { broker: number, process: ProcessState, 
/**
 * The partition's acting leader.
 */
leads: boolean, 
/**
 * Where its log holds the record; none when it does not.
 */
offset: number | null, 
/**
 * Forced to disk; if not, it is in the page cache only.
 */
flushed: boolean, };

export type RemovalCause = "truncation" | "power-loss" | "disk-loss";

export type LedgerRemoval = { broker: number, by: RemovalCause, 
/**
 * Of a truncation: the epoch that it was about to follow, as the controller had it.
 */
epoch: number | null, at: number, };

export type LedgerLoss = { cause: LossCause, 
/**
 * When that was settled; the last copy may go later.
 */
at: number, 
/**
 * The producer reported success (with acks=0: sent).
 */
promised: boolean, 
/**
 * Alternatives that would have kept it; the settings within one are needed together. Empty if there is none.
 */
keptWith: Array<Array<SettingValue>>, };

export type LossCause = { "kind": "never-appended", sentTo: number | null, readBy: number | null, led: boolean, } | { "kind": "not-copied", appendedBy: number, ended: ProcessEnd | null, leader: number, epoch: number, } | { "kind": "deposed-leader", appendedBy: number, leader: number, epoch: number, } | { "kind": "unclean-election", leader: number, epoch: number, asked: boolean, } | { "kind": "last-known-leader", leader: number, epoch: number, } | { "kind": "unflushed", brokers: Array<number>, leader: number | null, epoch: number | null, } | { "kind": "disk-lost", brokers: Array<number>, leader: number | null, epoch: number | null, } | { "kind": "rule-off", leader: number, epoch: number, } | { "kind": "topic-deleted" } | { "kind": "leader-without", leader: number, epoch: number, };

export type ProcessEnd = "stopped" | "crashed" | "power-lost" | "disk-lost";

export type SettingValue = { name: string, value: string | null, };

export type Costs = { waited: Array<LatencyView>, brokers: Array<BrokerCost>, replicas: Array<ReplicaCost>, 
/**
 * Replicas that hold records and are not listed.
 */
replicasFolded: number, };

export type LatencyView = { acks: string, records: number, least: number, median: number, most: number, };

export type BrokerCost = { broker: number, onDisk: number, flushed: number, 
/**
 * Sent to it by producers.
 */
fromProducers: number, 
/**
 * Sent by it to its followers.
 */
toFollowers: number, 
/**
 * Sent to it by its leaders.
 */
fromLeaders: number, toConsumers: number, };

export type ReplicaCost = { partition: string, broker: number, bytes: number, flushed: number, };

export type MetricView = { 
/**
 * `kafka.server:type=ReplicaManager`
 */
mbean: string, name: string, 
/**
 * A gauge as it stands; of a meter, how often it was marked since the process started.
 */
value: number, };

export type ConsoleReply = { moves: Array<ConsoleMove>, entries: Array<ConsoleEntry>, editor: ConsoleEditor | null, 
/**
 * The page does this next, for the last entry, and then resumes with `rest`.
 */
deferred: ConsoleDeferred | null, rest: string, };

export type ConsoleMove = { time: number, position: number, } | { lines: string, };

export type ConsoleDeferred = { line: string, } | { micros: number, };

export type ConsoleEntry = { id: number, kind: "command" | "clear" | "history" | "input" | "job-end", command: string, output: Array<ConsoleText>, failed: boolean, 
/**
 * The position of its last change to the run.
 */
action: number | null, hasJob: boolean, };

export type ConsoleText = { kind: "output" | "input" | "note", text: string, };

export type ConsoleEditor = { name: string, text: string, 
/**
 * What to enter once the file is saved.
 */
pending: string | null, };

export type ConsoleJob = { id: number, entry: number, command: string, takesInput: boolean, output: string, };

export type Completion = { 
/**
 * The end of the text before the cursor, which a candidate replaces.
 */
typed: string, candidates: Array<Candidate>, };

export type Candidate = { text: string, help: string, };

export type EventRule = { 
/**
 * Stays the same in every language.
 */
name: string, says: string, 
/**
 * `Partition.maybeIncrementLeaderHW; KIP-497`. Empty where it is no rule of Kafka.
 */
source: string, 
/**
 * Names of the rules that have a part in it and can be switched off.
 */
switches: Array<string>, };

export type RuleListing = { 
/**
 * As a story writes it: `rule NAME off`.
 */
name: string, 
/**
 * What it demands, in one sentence.
 */
says: string, 
/**
 * What goes wrong when it is switched off.
 */
without: string, 
/**
 * Where Kafka decides it, and the KIP or issue that brought it: `Partition.isUnderMinIsr; KIP-966`.
 */
source: string, 
/**
 * The first version of Kafka that has it.
 */
since: string, };

export type Cause = { because: Because, 
/**
 * Several that hold at once; only at the end of a chain.
 */
branches: Array<Branch>, };

export type Branch = { chain: Array<Cause>, };

export type Because = { "kind": "transaction", fact: TxnFact, } | { "kind": "record-committed", partition: string, offset: number, highWatermark: number, } | { "kind": "record-not-committed", partition: string, offset: number, highWatermark: number, } | { "kind": "record-not-there", partition: string, offset: number, logEndOffset: number, } | { "kind": "record-deleted", partition: string, offset: number, logStartOffset: number, } | { "kind": "record-not-stable", consumer: string, offset: number, lastStableOffset: number, } | { "kind": "record-undecided", partition: string, offset: number, } | { "kind": "record-not-readable", consumer: string, offset: number, highWatermark: number, } | { "kind": "record-readable", consumer: string, offset: number, highWatermark: number, position: number | null, } | { "kind": "not-told-yet", producer: string, acks: string, sentAgo: number, } | { "kind": "told-failed", producer: string, error: string, everSent: boolean, after: number, } | { "kind": "stored-by", broker: number, partition: string, offset: number, epoch: number, ago: number, again: number, } | { "kind": "lost-from", broker: number, cause: LossKind, ago: number, } | { "kind": "lost", cause: LossCause, 
/**
 * A high watermark had passed it before.
 */
committed: boolean, ago: number, } | { "kind": "kept-with", ways: Array<Array<SettingValue>>, 
/**
 * The producer reported success (with acks=0: sent).
 */
promised: boolean, } | { "kind": "high-watermark-is-smallest", partition: string, highWatermark: number, counted: Array<ReplicaPosition>, } | { "kind": "high-watermark-does-not-go-back", partition: string, highWatermark: number, counted: Array<ReplicaPosition>, } | { "kind": "high-watermark-frozen", partition: string, highWatermark: number, isr: Array<number>, minInsyncReplicas: number, } | { "kind": "held-back-by", broker: number, partition: string, logEndOffset: number, lastFetchAgo: number | null, } | { "kind": "counted-though", broker: number, because: CountedAs, } | { "kind": "has-more-than-leader-knows", broker: number, partition: string, logEndOffset: number, leaderKnows: number, } | { "kind": "follower-high-watermark", broker: number, partition: string, highWatermark: number, leader: number, leaders: number, } | { "kind": "fetch-without-it", broker: number, leader: number, partition: string, } | { "kind": "not-arrived", api: string, answer: boolean, from: string, to: string, ago: number, } | { "kind": "asked", api: string, from: string, to: string, ago: number, } | { "kind": "waits-in-socket", api: string, node: string, } | { "kind": "behind", api: string, before: number, } | { "kind": "answers-one-at-a-time", node: string, api: string, answersFirst: string, } | { "kind": "link-slow", from: string, to: string, by: number, } | { "kind": "in-isr", broker: number, partition: string, logEndOffset: number, 
/**
 * `None`: not since the leader was elected.
 */
caughtUpAgo: number | null, } | { "kind": "not-in-isr", broker: number, partition: string, } | { "kind": "joining", broker: number, partition: string, } | { "kind": "leaving", broker: number, partition: string, logEndOffset: number, caughtUpAgo: number | null, } | { "kind": "needs-high-watermark", broker: number, logEndOffset: number, highWatermark: number, } | { "kind": "needs-epoch-start", broker: number, logEndOffset: number, epochStartOffset: number, } | { "kind": "never-fetched-in-epoch", broker: number, epoch: number, } | { "kind": "fetched-as-former", broker: number, } | { "kind": "isr-needs-controller", leader: number, partition: string, } | { "kind": "proposal-pending", partition: string, leader: number, 
/**
 * The error that it was answered with, if the leader now waits for metadata instead.
 */
refused: string | null, } | { "kind": "leader-has-other-isr", leader: number, isr: Array<number>, onRecord: Array<number>, } | { "kind": "acts-in-epoch", broker: number, partition: string, epoch: number, onRecord: number, } | { "kind": "leads", broker: number, partition: string, epoch: number, preferred: boolean, } | { "kind": "elected", broker: number, epoch: number, ground: ElectionReason, ago: number, 
/**
 * Who led before it, if somebody did.
 */
before: number | null, } | { "kind": "does-not-act-yet", broker: number, partition: string, epoch: number, } | { "kind": "still-acts", broker: number, partition: string, epoch: number, } | { "kind": "no-leader", partition: string, isr: Array<number>, elr: Array<number>, lastKnown: number | null, } | { "kind": "not-elected", broker: number, partition: string, because: NotElectedReason, } | { "kind": "broker-is-fenced", broker: number, 
/**
 * `None`: not within a session.
 */
lastContactAgo: number | null, 
/**
 * This incarnation sent a heartbeat, however long ago.
 */
wasHeard: boolean, } | { "kind": "broker-not-registered", broker: number, } | { "kind": "broker-is-shutting-down", broker: number, } | { "kind": "shutdown-waits", broker: number, leads: boolean, behind: Array<number>, } | { "kind": "broker-is-unfenced", broker: number, lastContactAgo: number, sessionEndsIn: number, } | { "kind": "needs-own-registration", broker: number, metadataOffset: number, registrationOffset: number, } | { "kind": "metadata-behind", broker: number, metadataOffset: number, newest: number, 
/**
 * Records it has not read; none while it waits to be told that it has caught up.
 */
behind: number, } | { "kind": "producer-has", producer: string, waiting: number, inFlight: number, } | { "kind": "consumer-assigned", consumer: string, partitions: number, } | { "kind": "send-waits-for-metadata", producer: string, topic: string, endsIn: number, behind: number, } | { "kind": "batch-queued", partition: string, records: number, attempts: number, } | { "kind": "batch-behind-another", partition: string, numbered: boolean, } | { "kind": "no-producer-id", node: string, } | { "kind": "in-flight-limit", node: string, broker: number, limit: number, } | { "kind": "knows-no-leader", node: string, partition: string, } | { "kind": "metadata-first", node: string, } | { "kind": "position-unsettled", consumer: string, partition: string, 
/**
 * It asks where the log begins or ends, else whether its position is still there.
 */
resets: boolean, } | { "kind": "produce-waits", partition: string, requiredOffset: number, highWatermark: number, endsIn: number, } | { "kind": "refused", broker: number, api: string, from: string, partition: string | null, error: string, } | { "kind": "proposal-refused", leader: number, partition: string, error: string, } | { "kind": "not-enough-replicas", partition: string, isr: Array<number>, minInsyncReplicas: number, } | { "kind": "producer-fault", partition: string, producerId: number, epoch: number, 
/**
 * -1 of a marker.
 */
sequence: number, fault: ProducerFaultView, } | { "kind": "does-not-lead", broker: number, partition: string, 
/**
 * As it believes itself.
 */
leader: number | null, epoch: number, 
/**
 * It acted as leader, and still did not take the request as one to it.
 */
leads: boolean, } | { "kind": "spoke-of-epoch", node: string, partition: string, epoch: number, broker: number, brokers: number, 
/**
 * The sender has learnt of the broker's epoch since.
 */
caughtUp: boolean, } | { "kind": "high-watermark-too-late", partition: string, offset: number, highWatermark: number, } | { "kind": "lies-on", brokers: Array<number>, 
/**
 * Of these, those whose disk has it for certain.
 */
flushed: Array<number>, allFlushed: boolean, } | { "kind": "lies-nowhere", partition: string, offset: number, } | { "kind": "never-stored", producer: string, } | { "kind": "sender-gone", producer: string, } | { "kind": "promised", acks: string, } | { "kind": "acknowledged", producer: string, acks: string, partition: string | null, baseOffset: number | null, after: number, } | { "kind": "consumer-has-read", consumer: string, offset: number, position: number, } | { "kind": "consumer-passed-over", consumer: string, offset: number, position: number, } | { "kind": "not-assigned", consumer: string, partition: string, } | { "kind": "high-watermark-at-log-end", partition: string, highWatermark: number, } | { "kind": "high-watermark-may-move", partition: string, to: number, } | { "kind": "told-with-divergence", broker: number, partition: string, leader: number, highWatermark: number, } | { "kind": "follower-has-high-watermark", broker: number, partition: string, highWatermark: number, } | { "kind": "on-its-way", api: string, from: string, to: string, arrivesIn: number, } | { "kind": "link-is", from: string, to: string, state: LinkState, } | { "kind": "process-is", node: string, state: ProcessState, } | { "kind": "gives-up", node: string, setting: string, endsIn: number, } | { "kind": "tries-again", node: string, setting: string, endsIn: number, } | { "kind": "fetch-waits-for-bytes", node: string, setting: string, minBytes: number, endsIn: number, } | { "kind": "fetch-parked", broker: number, leader: number, partition: string, fetchOffset: number, endsIn: number, } | { "kind": "fetch-waits", partition: string, fetchOffset: number, endsIn: number, } | { "kind": "replica-held-back", broker: number, partition: string, } | { "kind": "fetching-stopped", broker: number, partition: string, } | { "kind": "will-leave-isr", broker: number, partition: string, lagEndsIn: number, checkedIn: number, 
/**
 * Where the high watermark moves then, if nothing else changes; none when it stays.
 */
to: number | null, 
/**
 * The ISR has fewer members then than `min.insync.replicas` asks for.
 */
underMinIsr: boolean, } | { "kind": "may-lag", broker: number, limit: number, endsIn: number, } | { "kind": "at-leaders-end", broker: number, limit: number, } | { "kind": "leader-is-in-isr", broker: number, partition: string, } | { "kind": "joins-with-next-fetch", broker: number, partition: string, } | { "kind": "not-a-replica", broker: number, partition: string, assigned: Array<number>, } | { "kind": "leads-until", broker: number, sessionEndsIn: number, } | { "kind": "preferred-check", broker: number, endsIn: number | null, } | { "kind": "awaits-election", broker: number, endsIn: number | null, } | { "kind": "cannot-start", broker: number, setting: string, } | { "kind": "unclean-election", allowed: boolean, endsIn: number | null, } | { "kind": "session-ends", broker: number, endsIn: number, every: number, } | { "kind": "next-heartbeat", broker: number, endsIn: number, } | { "kind": "old-session", broker: number, endsIn: number, } | { "kind": "metadata-up-to-date", broker: number, metadataOffset: number, } | { "kind": "lingers", partition: string, endsIn: number, } | { "kind": "nothing-waits", node: string, } | { "kind": "read-failed", consumer: string, partition: string, } | { "kind": "none-refused", node: string, 
/**
 * There are more refusals than were searched: so many of the newest.
 */
amongLast: number | null, } | { "kind": "asks-for-metadata", node: string, leader: number | null, } | { "kind": "quorum", fact: QuorumFact, } | { "kind": "group", fact: GroupFact, };

export type ReplicaPosition = { broker: number, 
/**
 * As the leader knows it; -1 before the first fetch in this epoch.
 */
logEndOffset: number, };

export type ProducerFaultView = { "kind": "old-epoch", known: number, } | { "kind": "new-epoch-begins-at-zero", known: number, } | { "kind": "not-next", expected: number, } | { "kind": "transaction-open", since: number, } | { "kind": "old-coordinator-epoch", known: number, };

export type TxnFact = { "kind": "last-stable-offset", lastStableOffset: number, highWatermark: number, } | { "kind": "at-coordinator", transactionalId: string, coordinator: number, state: string, epoch: number, } | { "kind": "holds", firstOffset: number, producerId: number, transactionalId: string | null, } | { "kind": "ongoing", timesOutIn: number, } | { "kind": "marker-pending", coordinator: number, partition: string, commits: boolean, } | { "kind": "marker-not-replicated" } | { "kind": "hangs", topic: string, partition: number, firstOffset: number, } | { "kind": "left-out", consumer: string, offset: number, isMarker: boolean, } | { "kind": "call-blocks", producer: string, method: string, endsIn: number, } | { "kind": "must-repeat", producer: string, method: string, } | { "kind": "in-error", producer: string, error: string, isFatal: boolean, } | { "kind": "coordinated-in", key: string, partition: string, } | { "kind": "no-internal-topic", topic: string, replicationFactor: number, brokers: number, } | { "kind": "awaits-verification", broker: number, transactionalId: string, } | { "kind": "not-verified", error: string, } | { "kind": "state-not-replicated", coordinator: number, state: string, partition: string, };

export type LossKind = "truncation" | "power-loss" | "disk-loss";

export type CountedAs = "joining" | "leaving" | "caught-up";

export type ElectionReason = "led-already" | "preferred" | "first-in-isr" | "first-in-elr" | "last-known-leader" | "unclean" | "without-consent";

export type NotElectedReason = "not-registered" | "fenced" | "shutting-down" | "leaving" | "unclean-shutdown" | "directory-lost" | "not-in-isr" | "in-elr-but-isr-not-empty" | "last-known-but-elr-not-empty" | "eligible";

export type TimelinePart = { 
/**
 * ReplicaPosition and time at which the story begins to be shown.
 */
begin: Mark, 
/**
 * Where what has been played so far ends. One can go on from there.
 */
end: Mark, 
/**
 * Names of partitions. Moments and lanes speak of a partition by its place here, which it keeps.
 */
partitions: Array<string>, 
/**
 * Four numbers for each moment: position, time, index of its kind, and index of its partition or -1. A flat list,
 * because a long run has tens of thousands.
 */
moments: Array<number>, captions: Array<Caption>, 
/**
 * What the story and the person did.
 */
acts: Array<ActMark>, findings: Array<FindingMark>, };

export type Mark = { position: number, time: number, };

export type MomentKindView = { name: string, 
/**
 * Importance, from 1 (least) to 10.
 */
weight: number, };

export type FindingMark = { position: number, time: number, invariant: string, statement: string, partition: string, };

export type RunExtension = { end: Mark, 
/**
 * Up to here nothing more happens than was played.
 */
time: number, 
/**
 * Nothing is scheduled, or a run may not be longer.
 */
over: boolean, };

export type ScheduledEvent = { time: number, 
/**
 * Which timer runs out, or `message` for one that arrives.
 */
kind: string, 
/**
 * Whose timer it is, or who gets the message.
 */
node: string, partition: string | null, 
/**
 * It comes again and again, whatever happens.
 */
routine: boolean, };

export type Lanes = { lanes: Array<Lane>, 
/**
 * Of those partitions that are asked for in full.
 */
clients: Array<ClientMark>, };

export type Lane = { 
/**
 * Its place among the partitions of the time line.
 */
partition: number, 
/**
 * Who led and who was in sync: each holds to the next one. Of several in one column the worst comes first.
 */
bands: Array<Band>, 
/**
 * The leader's offsets: each holds to the next one. None of a partition that is not asked for in full.
 */
offsets: Array<LaneOffsets>, };

export type Band = { position: number, time: number, leader: number | null, leaderEpoch: number, isr: Array<number>, };

export type LaneOffsets = { position: number, time: number, highWatermark: number, logEndOffset: number, };

export type ClientMark = { 
/**
 * `sent`, `refused`, `acknowledged`, `failed` or `read`.
 */
sign: string, 
/**
 * None for records that never got as far as a partition.
 */
partition: number | null, count: number, records: number, 
/**
 * Of the first one.
 */
position: number, time: number, };

export type Caption = { id: string, position: number, time: number, headline: string, text: string, 
/**
 * What to look at: processes, partitions, and records as `orders-0@42`.
 */
focus: Array<string>, subjects: Subjects, 
/**
 * Where its step stops, if not at its own position.
 */
stop?: Mark, };

export type Subjects = { 
/**
 * As `focus` names them.
 */
signs: Array<SignName>, 
/**
 * Highlighted, besides those in the caption's focus.
 */
processes: Array<string>, 
/**
 * Internal topics, whose partitions are not shown otherwise.
 */
topics: Array<string>, };

export type StoryCompletion = { 
/**
 * The name of the command on the caret's line.
 */
command: string | null, 
/**
 * The text before the caret that a proposal replaces.
 */
typed: string, proposals: Array<string>, };

export type ActMark = { position: number, time: number, line: string, 
/**
 * The command's name: `crash`, `config topic`.
 */
command: string, 
/**
 * The processes that it names.
 */
processes: Array<string>, 
/**
 * The topic that it asks to create.
 */
newTopic?: string, 
/**
 * A short form of the line. Empty for an act of the story.
 */
label: string, 
/**
 * Done by the person at the page, not by the story.
 */
byHand: boolean, 
/**
 * What its tool printed, if the line waited for that.
 */
printed?: string, };

export type CommandListing = { 
/**
 * How a line begins: `crash`, `config topic`.
 */
name: string, 
/**
 * Chapter of the language: `Processes and disks`.
 */
chapter: string, 
/**
 * Empty where no menu offers it.
 */
menus: Array<MenuListing>, help: string, 
/**
 * The first sentence of the help.
 */
summary: string, 
/**
 * `crash PROCESS`
 */
usage: string, 
/**
 * In their order, after the name.
 */
words: Array<ArgListing>, 
/**
 * `key=value`s in any order.
 */
keys: Array<ArgListing>, 
/**
 * Kafka settings it takes as `key=value`s.
 */
settings: Array<SettingListing>, };

export type MenuListing = { 
/**
 * `broker`, `connection`, `partition`, `topic`, `producer`, `consumer` or `cluster`.
 */
of: string, label: string, };

export type ArgListing = { name: string, kind: ArgKind, must: boolean, 
/**
 * One or more, to the end of the words.
 */
many: boolean, 
/**
 * What belongs there, in words.
 */
describe: string, 
/**
 * More about it; may be empty.
 */
help: string, 
/**
 * All there is to choose from, where that is a fixed set.
 */
choices: Array<string>, };

export type ArgKind = "broker" | "server" | "topic" | "partition" | "producer" | "consumer" | "connection" | "duration" | "count" | "choice" | "text";

export type SettingListing = { 
/**
 * Kafka's name.
 */
name: string, 
/**
 * Kafka's default; may be empty.
 */
default: string, meaning: string, 
/**
 * All there is to choose from, where that is a fixed set.
 */
choices: Array<string>, };

export type ConfigScope = "topic" | "broker" | "controller" | "producer" | "consumer";

export type ConfigKind = "number" | "choice" | "text";

export type ConfigListing = { scope: ConfigScope, 
/**
 * Kafka's name.
 */
name: string, kind: ConfigKind, 
/**
 * `ms`, `s`, `bytes`; empty for a bare number.
 */
unit: string, 
/**
 * Bounds of a number; empty where Kafka has none but those of its type.
 */
least: string, most: string, choices: Array<string>, 
/**
 * Kafka's default; may be empty.
 */
default: string, meaning: string, 
/**
 * Kafka 4.3 changes it while everything runs. Otherwise a process reads it when it starts.
 */
dynamic: boolean, };

export type ConfigView = { scope: ConfigScope, 
/**
 * `b1`, `orders.placed`, `order-service`; empty for the cluster-wide default of topic settings.
 */
of: string, 
/**
 * What is not Kafka's default, and of topics what is set on them.
 */
values: Array<ConfigValueView>, };

export type ConfigValueView = { name: string, value: string, };

export type StoryListing = { 
/**
 * File name without its ending: `the_life_of_a_batch`.
 */
name: string, 
/**
 * The name as a sentence: "The life of a batch".
 */
title: string, 
/**
 * The first comment line of the file.
 */
summary: string, 
/**
 * The heading under which it is offered; none for how Kafka is.
 */
group: string | null, };

export type StoryError = { 
/**
 * Stays the same in every language, e.g. `unknown-broker`.
 */
code: string, 
/**
 * From 1.
 */
line: number, 
/**
 * From 1, in characters.
 */
column: number, found: string, expected: string, 
/**
 * The sentence in English: "line 7, column 12: unknown broker b9; this cluster has b1, b2, b3".
 */
message: string, 
/**
 * The same without line and column.
 */
reason: string, };

export type Ask = { id: string, at: Mark, question: string, answers: Array<AskAnswer>, 
/**
 * Where the run has proved the right answer.
 */
reveal: Mark, };

export type AskAnswer = { text: string, isRight: boolean, 
/**
 * Why it is right, or what would have had to be different.
 */
explanation: string, };

export type Challenge = { title: string, text: string, goals: Array<string>, moves: Array<ChallengeMove>, 
/**
 * The number of moves in the solution, if there is one.
 */
fewest: number | null, 
/**
 * A search finds no shorter solution. Otherwise it is only the best known.
 */
isShortest: boolean, hints: Array<string>, 
/**
 * The lines to act at the start, the ending's included.
 */
solution: string, closing: string, 
/**
 * The line that plays the ending, if the goal is judged after one.
 */
ending: string | null, };

export type ChallengeMove = { line: string, label: string, limit: number | null, };

export type Verdict = { 
/**
 * One for each goal.
 */
parts: Array<GoalState>, 
/**
 * Made so far, or until it was solved.
 */
moves: number, 
/**
 * For each move: whether it can be made now.
 */
available: Array<boolean>, solvedAt: Mark | null, 
/**
 * It cannot be solved from here.
 */
failed: boolean, };

export type GoalState = "holds" | "open" | "broken";

export type SignName = "fetches" | "high-watermark" | "isr" | "followers" | "producer" | "consumer" | "controller" | "epochs" | "racks" | "disks" | "preferred" | "saved-offsets" | "quorum" | "generation" | "keys" | "sequences";

export type Event = { "kind": "acted", line: string, } | { "kind": "produce-sent", producer: string, to: number, partition: string, records: number, acks: string, } | { "kind": "appended", broker: number, partition: string, baseOffset: number, logEndOffset: number, highWatermark: number, epoch: number, } | { "kind": "copied", broker: number, partition: string, leader: number, baseOffset: number, logEndOffset: number, } | { "kind": "fetched", broker: number, leader: number, partition: string, fetchOffset: number, knew: number, learnt: FetchProgress, } | { "kind": "fetch-answered", broker: number, leader: number, partition: string, baseOffset: number, records: number, highWatermark: number, } | { "kind": "high-watermark-moved", broker: number, partition: string, from: number, to: number, leader: boolean, 
/**
 * Of a leader: records that it passed, which are committed now.
 */
committed: number, } | { "kind": "acknowledged", producer: string, partition: string | null, baseOffset: number | null, records: number, acks: string, after: number, } | { "kind": "send-failed", producer: string, partition: string | null, records: number, error: string, everSent: boolean, } | { "kind": "duplicate-recognised", broker: number, partition: string, producerId: number, epoch: number, sequence: number, lastSequence: number, baseOffset: number, } | { "kind": "producer-epoch-bumped", producer: string, epoch: number | null, } | { "kind": "refused", broker: number, api: string, from: string, partition: string | null, error: string, } | { "kind": "answered", client: string, api: string, from: string, 
/**
 * None when it was not refused.
 */
error: string | null, fields: Array<FieldView>, } | { "kind": "consumer-read", consumer: string, partition: string, from: number, position: number, } | { "kind": "consumer-saved", consumer: string, partition: string, offset: number, } | { "kind": "isr-changed", partition: string, from: Array<number>, to: Array<number>, 
/**
 * min.insync.replicas, capped at the number of replicas.
 */
minInsyncReplicas: number, underMinIsr: boolean, } | { "kind": "isr-proposed", broker: number, partition: string, from: Array<number>, to: Array<number>, outOfSync: Array<OutOfSyncView>, 
/**
 * Who is to come in.
 */
caughtUp: Array<number>, } | { "kind": "leader-elected", partition: string, from: number | null, to: number | null, epoch: number, unclean: boolean, } | { "kind": "became-leader", broker: number, partition: string, epoch: number, logEndOffset: number, highWatermark: number, } | { "kind": "became-follower", broker: number, partition: string, leader: number | null, epoch: number, } | { "kind": "process-crashed", node: string, } | { "kind": "process-stopped", node: string, } | { "kind": "topic-created", topic: string, partitions: number, } | { "kind": "link-cut", from: string, to: string, } | { "kind": "link-healed", from: string, to: string, } | { "kind": "link-held", from: string, to: string, } | { "kind": "link-slowed", from: string, to: string, latency: number, } | { "kind": "finding", invariant: string, partition: string | null, text: string, }
| { "kind": "replica-deleted", broker: number, partition: string, }
| { "kind": "log-removed", broker: number, partition: string, }
| { "kind": "stray-log-found", broker: number, partition: string, }
| { "kind": "log-start-moved", broker: number, partition: string, from: number, to: number, }
| { "kind": "log-start-restored", broker: number, partition: string, from: number, to: number, }
| { "kind": "truncated", broker: number, partition: string, from: number, to: number, }
| { "kind": "proposal-refused", broker: number, partition: string, error: string, }
| { "kind": "elr-changed", partition: string, from: Array<number>, to: Array<number>, }
| { "kind": "replicas-changed", partition: string, from: Array<number>, to: Array<number>, }
| { "kind": "broker-registered", broker: number, epoch: number, }
| { "kind": "broker-fenced", broker: number, }
| { "kind": "broker-unfenced", broker: number, }
| { "kind": "broker-unregistered", broker: number, }
| { "kind": "controlled-shutdown-began", broker: number, }
| { "kind": "partitions-added", topic: string, first: number, count: number, }
| { "kind": "topic-deleted", topic: string, }
| { "kind": "config-changed", resource: string, name: string, value: string | null, }
| { "kind": "quorum-role-changed", controller: string, role: string, epoch: number, }
| { "kind": "vote-answered", voter: string, candidate: string, epoch: number, pre_vote: boolean, verdict: string, }
| { "kind": "controller-activated", controller: string, epoch: number, }
| { "kind": "metadata-appended", controller: string, from: number, to: number, as_leader: boolean, }
| { "kind": "metadata-committed", controller: string, to: number, }
| { "kind": "metadata-truncated", node: string, from: number, to: number, }
| { "kind": "voters-changed", controller: string, voter: string, added: boolean, }
| { "kind": "controller-found", broker: number, controller: string, }
| { "kind": "not-controller", controller: string, asker: string, }
| { "kind": "raft-halted", node: string, }
| { "kind": "position-truncated", consumer: string, partition: string, from: number, to: number, }
| { "kind": "position-reset", consumer: string, partition: string, from: number, to: number, }
| { "kind": "group-loaded", broker: number, group: string, members: number, }
| { "kind": "group-rebalances", group: string, cause: string, member: string | null, }
| { "kind": "group-state-changed", group: string, state: string, epoch: number, }
| { "kind": "assignment-changed", consumer: string, gained: string, revoked: string, lost: boolean, }
| { "kind": "member-starts", consumer: string, partition: string, offset: number, }
| { "kind": "offset-committed", group: string, partition: string, offset: number, }
| { "kind": "commit-failed", consumer: string, exception: string, error: string, }
| { "kind": "poll-interval-exceeded", consumer: string, group: string, }
| { "kind": "poll-failed", consumer: string, exception: string, }
| { "kind": "process-started", node: string, }
| { "kind": "process-paused", node: string, }
| { "kind": "process-resumed", node: string, }
| { "kind": "txn-call-ended", producer: string, method: string, exception: string | null, error: string | null, }
| { "kind": "txn-state-changed", broker: number, id: string, state: string, epoch: number, expired: boolean, fenced: boolean, }
| { "kind": "txn-markers-resumed", broker: number, id: string, state: string, }
| { "kind": "txn-marker-written", partition: string, offset: number, committed: boolean, }
| { "kind": "txn-not-verified", broker: number, id: string, partition: string, error: string, };

export const momentLabels: Record<string, string> = {
  "appended": "appended",
  "pulled": "records copied",
  "replica-deleted": "replica deleted",
  "log-removed": "log directory removed",
  "log-start-moved": "old records deleted",
  "log-start-restored": "deleted records back",
  "truncated": "log truncated",
  "high-watermark-moved": "high watermark moved",
  "high-watermark-learnt": "high watermark heard of",
  "role-changed": "role taken up",
  "fetched": "follower's progress heard",
  "isr-proposed": "ISR proposed",
  "proposal-refused": "ISR proposal refused",
  "produce-sent": "records sent",
  "produce-refused": "refused and tried again",
  "duplicate-recognised": "duplicate recognised",
  "fetch-refused": "fetch refused",
  "fetch-answered": "fetch answered",
  "isr-changed": "ISR changed",
  "elr-changed": "ELR changed",
  "leader-changed": "leader changed",
  "replicas-changed": "replicas changed",
  "broker-registered": "broker registered",
  "broker-fenced": "broker fenced",
  "broker-unfenced": "broker unfenced",
  "broker-unregistered": "broker unregistered",
  "process": "process started or ended",
  "partitions-added": "partitions added",
  "topic-created": "topic created",
  "topic-deleted": "topic deleted",
  "config-changed": "config changed",
  "quorum-role-changed": "role in the quorum changed",
  "vote-answered": "vote answered",
  "controller-activated": "controller became active",
  "metadata-appended": "metadata appended",
  "metadata-committed": "metadata committed",
  "metadata-truncated": "metadata log truncated",
  "voters-changed": "voters changed",
  "controller-found": "controller found",
  "not-controller": "not the controller",
  "raft-halted": "process halted",
  "producer-epoch-bumped": "producer's epoch raised",
  "position-jumped": "consumer's position jumped",
  "consumer-saved": "position saved",
  "group-coordinator": "new group coordinator",
  "rebalance": "rebalance",
  "member-starts": "committed offset fetched",
  "offset-committed": "offset committed",
  "member-failed": "commit or poll failed",
  "transaction-failed": "transactional call failed",
  "transaction": "transaction",
  "acknowledged": "acknowledged",
  "refused": "failed",
  "consumer-read": "records read",
  "connection-lost": "connection lost",
  "acted": "act",
  "finding": "rule broken",
};
