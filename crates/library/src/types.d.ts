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
 * The default is `'all'`.
 */
acks?: Acks | null,
};

export type StateOptions = {
/**
 * An earlier time to look at. The default is now.
 */
at?: number | null,
/**
 * How many of the newest records each log and `sends` have. The default is 100, and `Infinity` gives all.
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
 * The newest records that were passed to any producer, oldest first.
 */
sends: Array<SentRecord>,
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
 * This broker knows that the offsets below it are committed. `null` while the broker is down.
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
};

export type SendResult = "pending" | "acknowledged" | "failed" | "sent";

export type Fate = "waiting" | "uncommitted" | "committed" | "undecided" | "not-stored" | "lost";
