// The planner's types. Written by `npm run bless` from crates/planner; do not edit.

export type Choices = { 
/**
 * Whether a broker is down, where the text leaves that open.
 */
down: { [key in number]: boolean }, caughtUp: Array<CaughtUp>, 
/**
 * The default for topics that have no `min.insync.replicas` of their own.
 */
minIsr: number | null, topicMinIsr: { [key in string]: number }, 
/**
 * An empty name removes the rack.
 */
racks: { [key in number]: string }, addedBrokers: Array<number>, addedTopics: Array<NewTopic>, removedTopics: Array<string>, controllers: Controllers | null, };

export type CaughtUp = { broker: number, 
/**
 * Such as `orders-0`. `None` means all replicas of the broker.
 */
partition: string | null, };

export type NewTopic = { name: string, partitions: number, copies: number, };

export type Controllers = { count: number, 
/**
 * They run inside the first brokers.
 */
combined: boolean, };

export type Overview = { summary: string, notes: Array<Note>, brokers: Array<BrokerRow>, racks: Array<string>, partitions: Array<Column>, 
/**
 * By topic.
 */
minIsr: { [key in string]: number }, minIsrUnknown: boolean, hasReassignment: boolean, controllers: Array<ControllerRow>, 
/**
 * The one with the largest lag first.
 */
groups: Array<GroupTable>, 
/**
 * The story up to `begin`.
 */
story: string, };

export type ControllerRow = { id: number, active: boolean, down: boolean, };

export type GroupTable = { name: string, rows: Array<LagRow>, };

export type LagRow = { partition: string, saved: string, end: string, lag: string, member: string, };

export type Note = { kind: NoteKind, text: string, };

export type NoteKind = "Read" | "Guessed" | "Missing" | "Conflict" | "Assumed" | "Not understood";

export type BrokerRow = { broker: Broker, 
/**
 * What a restart would do, in a few words.
 */
verdict: string, tone: Tone, };

export type Broker = { id: number, rack: string | null, down: boolean, 
/**
 * The text does not tell whether it is down or only late.
 */
guessed: boolean, };

export type Column = { name: string, topic: string, number: number, 
/**
 * As kafka-topics prints the partition.
 */
description: string, 
/**
 * By broker.
 */
roles: { [key in number]: Role }, };

export type Role = "leader" | "copy" | "late" | "new" | "down";

export type Question = { "kind": "health" } | { "kind": "weak-spots" } | { "kind": "what-if", target: Target, fault: Fault, } | { "kind": "rolling-restart" } | { "kind": "reassignment" } | { "kind": "controllers" } | { "kind": "lag", group: string, };

export type Target = number | string;

export type Fault = "stop" | "crash" | "gone";

export type Answer = { question: string, 
/**
 * A few words, such as "Not yet."
 */
verdict: string, tone: Tone, reason: string, 
/**
 * The gravest first.
 */
findings: Array<Finding>, 
/**
 * What to do, in order.
 */
steps: Array<Step>, 
/**
 * Story lines that play the answer after the cluster's own. Empty if there is nothing to play.
 */
play: string, };

export type Tone = "good" | "warning" | "bad";

export type Finding = { label: string, tone: Tone, partitions: Array<string>, };

export type Step = { text: string, 
/**
 * For a POSIX shell with Kafka's tools on its path.
 */
command: string | null, };
