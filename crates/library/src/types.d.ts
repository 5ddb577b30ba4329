export type Acks = 0 | 1 | "all";

export type ProduceOptions = {
/**
 * By default the record has no key.
 */
key?: string | null,
/**
 * By default the producer's partitioner chooses.
 */
partition?: number | null,
/**
 * By default the producer's own, which is `'all'` unless the story or a `producer` line sets another.
 */
acks?: Acks | null,
};

export type StateOptions = {
/**
 * An earlier time to look at. The default is now.
 */
at?: number | null,
/**
 * How many of the newest records each log and `sends` have. By default a log has 100, and `sends` has all.
 */
records?: number | null,
};

export type State = {
/**
 * In milliseconds since the end of the set-up, like all times.
 */
time: number,
brokers: Array<Broker>,
partitions: Array<Partition>,
/**
 * The Produce and Fetch requests and responses in flight.
 */
messages: Array<Message>,
/**
 * Every record that was passed to any producer, oldest first, unless the option `records` limits them.
 */
sends: Array<SentRecord>,
/**
 * How many records have been passed to producers. If `sends` is shorter, the option `records` has cut it.
 */
sendCount: number,
consumers: Array<Consumer>,
};

export type Broker = {
id: number,
state: "starting" | "running" | "fenced" | "stopping" | "paused" | "down",
};

export type Partition = {
topic: string,
partition: number,
/**
 * As the controller has it, like the epoch and the ISR. A crashed broker stays the leader until it is fenced.
 */
leader: number | null,
leaderEpoch: number,
/**
 * The brokers of the in-sync replicas.
 */
isr: Array<number>,
/**
 * The brokers of the eligible leader replicas, which the controller assumes to have every committed record. One that
 * has lost data stays until its broker registers again.
 */
elr: Array<number>,
/**
 * The `min.insync.replicas` in effect. Except in Kafka 3.6, that is at most the number of replicas.
 */
minInSyncReplicas: number,
/**
 * In the order of the assignment.
 */
replicas: Array<Replica>,
};

export type Replica = {
broker: number,
/**
 * What this broker believes. It is `offline` while the broker is down, or knows of no leader.
 */
role: "leader" | "follower" | "offline",
/**
 * The offset that the next record will get.
 */
logEndOffset: number,
/**
 * This broker knows that the offsets below it are committed. `null` while the broker hasn't loaded the replica, as when
 * it is down or starting.
 */
highWatermark: number | null,
/**
 * The newest records on its disk, oldest first.
 */
records: Array<LogRecord>,
};

export type LogRecord = {
offset: number,
key: string | null,
/**
 * `null` in a tombstone, and in the marker that ends a transaction.
 */
value: string | null,
/**
 * The epoch of the leader that appended it.
 */
leaderEpoch: number,
};

export type Message = {
api: "Produce" | "Fetch",
isResponse: boolean,
/**
 * A process as stories name it: `b1` for broker 1, or a client's name.
 */
from: string,
to: string,
sentAt: number,
/**
 * `null` while something holds it up, such as a cut link or an earlier request.
 */
arrivesAt: number | null,
parts: Array<MessagePart>,
};

export type MessagePart = {
topic: string,
partition: number,
/**
 * The offset that a Fetch request asks for. `null` in other messages.
 */
fetchOffset: number | null,
/**
 * How many records it carries.
 */
records: number,
/**
 * Kafka's name of the error in a response, such as `NOT_LEADER_OR_FOLLOWER`. `null` if there is none.
 */
error: string | null,
};

export type SentRecord = {
topic: string,
/**
 * `null` until the producer has sent it, unless you chose one.
 */
partition: number | null,
/**
 * Where a leader has appended it. `null` if none has.
 */
offset: number | null,
key: string | null,
value: string | null,
acks: Acks,
/**
 * What the producer has told its application.
 */
result: SendResult,
/**
 * Kafka's name of the error, such as `NOT_ENOUGH_REPLICAS` or `TimeoutException`, if the send has failed with one.
 */
error: string | null,
/**
 * What has really become of the record, which no producer can know.
 */
fate: Fate,
/**
 * The producer's name, as `from` and `to` have it in a message.
 */
producer: string,
/**
 * When it was passed to the producer. It is negative if that was during the set-up.
 */
sentAt: number,
/**
 * When it got its result. `null` while it is pending.
 */
finishedAt: number | null,
/**
 * How often it is in the log of the partition's `leader`. More than one is a duplicate.
 */
copies: number,
};

export type SendResult = "pending" | "acknowledged" | "failed" | "sent";

export type Fate = "waiting" | "uncommitted" | "committed" | "undecided" | "not-stored" | "lost";

export type Consumer = {
name: string,
/**
 * Its `group.id`.
 */
group: string | null,
/**
 * The partitions that are assigned to it. There are none while it is down.
 */
partitions: Array<ConsumerPartition>,
};

export type ConsumerPartition = {
topic: string,
partition: number,
/**
 * The next offset that it will read. `null` while it is finding out where to start.
 */
position: number | null,
/**
 * The offset that its group has stored. `null` without a group, or before the first commit.
 */
committedOffset: number | null,
/**
 * The broker that it fetches from, which can be a follower. `null` while it knows of none.
 */
broker: number | null,
};

export type EventsOptions = {
/**
 * The start of the period, which is included. The default is 0.
 */
since?: number | null,
/**
 * The end of the period, which is left out. By default the period includes the present.
 */
before?: number | null,
/**
 * By default all types are listed, including any that a later release adds.
 */
types?: ReadonlyArray<ClusterEvent["type"]> | null,
};

export type ClusterEvent = {
"type": "message",
time: number,
/**
 * Kafka's name of the API, such as `Fetch` or `BrokerHeartbeat`.
 */
api: string,
isResponse: boolean,
/**
 * A process as stories name it: `b1` for broker 1, `c1` for the controller, or a client's name.
 */
from: string,
to: string,
sentAt: number,
/**
 * The same as `time`, so it includes any wait in the receiver's socket.
 */
arrivesAt: number,
/**
 * Empty unless the API is Produce or Fetch.
 */
parts: Array<MessagePart>,
} | {
"type": "append",
time: number,
broker: number,
topic: string,
partition: number,
logEndOffset: number,
previous: number,
} | {
"type": "truncate",
time: number,
broker: number,
topic: string,
partition: number,
logEndOffset: number,
previous: number,
} | {
"type": "high-watermark",
time: number,
broker: number,
topic: string,
partition: number,
highWatermark: number,
/**
 * `null` if the broker has just loaded the replica, as after a restart.
 */
previous: number | null,
} | {
"type": "leader",
time: number,
topic: string,
partition: number,
/**
 * `null` if the partition now has no leader.
 */
leader: number | null,
leaderEpoch: number,
} | {
"type": "isr",
time: number,
topic: string,
partition: number,
isr: Array<number>,
} | {
"type": "broker",
time: number,
broker: number,
state: Broker["state"],
} | {
"type": "read",
time: number,
consumer: string,
topic: string,
partition: number,
records: Array<ReadRecord>,
};

export type ReadRecord = {
offset: number,
key: string | null,
/**
 * `null` in a tombstone.
 */
value: string | null,
};
