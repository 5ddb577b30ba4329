// The types of the engine's explanations. Written by `npm run bless` from crates/explain; do not edit.

export type Message = { id: string, args?: Record<string, Arg>, subjects?: Array<Subject> };

export type Arg = null | boolean | number | string | Message | Array<Arg>;

/** A message, or its text: a reel holds messages already formatted. */
export type Sentence = Message | string;

export type Subject = { "kind": "broker", id: number, } | { "kind": "controller", node: string, } | { "kind": "partition", name: string, } | { "kind": "client", node: string, } | { "kind": "group", name: string, };

export type Narration = { headline: Array<Sentence>, text: Array<Sentence>, subjects: import('./view').Subjects, 
/**
 * The partition that the caption is about.
 */
partition: string | null, 
/**
 * The changes since the act in order of time, followed by the records that are lost, duplicated or overtaken.
 */
changes: Array<Sentence>, 
/**
 * The last record that the user sent.
 */
record: SentId | null, 
/**
 * A suggestion that cannot wait until the cluster is at rest.
 */
urgent: Suggestion | null, };

export type SentId = { producer: string, n: number, };

export type Suggestion = { words: Sentence, action: SuggestedAction, 
/**
 * Playback stops for it, because the chance passes sooner than one can read.
 */
pauses: boolean, };

export type SuggestedAction = { "kind": "line", line: string, } | { "kind": "send", partition: string, acks: '1' | 'all', } | { "kind": "stories" };

export type LogLine = { 
/**
 * The position after the line's first event.
 */
position: number, 
/**
 * The position after its last event.
 */
lastPosition: number, time: number, message: Sentence, 
/**
 * None if the event concerns a process, a connection or the whole cluster.
 */
partition: string | null, 
/**
 * The name of the `EventRule` that it follows.
 */
rule: string, 
/**
 * It reports a refusal, which `Question::Refusal` explains.
 */
refused: boolean, };

export type DiagramLine = { statement: string, text: Sentence, 
/**
 * The text is a sentence, and should be wrapped.
 */
wraps: boolean, };

export type WhatIf = { settings: Array<WhatIfSetting>, 
/**
 * The acts that can be moved to another moment.
 */
acts: Array<WhatIfAct>, 
/**
 * `None` if no setting was changed, or if there is a problem.
 */
report: WhatIfReport | null, 
/**
 * If the change moves an act: a story with a sweep of that act.
 */
sweep: string | null, problem: Sentence | null, };

export type WhatIfSetting = { 
/**
 * A change is written `name=value`.
 */
name: string, isRule: boolean, 
/**
 * The values that would change something.
 */
values: Array<string>, 
/**
 * The setting with its current values.
 */
label: Sentence, };

export type WhatIfReport = { headline: Sentence, summary: Sentence, 
/**
 * The run as it was, and the changed one.
 */
sides: Array<WhatIfSide>, differenceTime: number | null, 
/**
 * The partition most worth looking at.
 */
partition: string | null, 
/**
 * Notes about acts that do not apply in the second run, or are played differently there.
 */
notes: Array<Sentence>, };

export type WhatIfSide = { story: string, label: Sentence, 
/**
 * At the end of the run.
 */
outcome: Sentence, harmed: boolean, 
/**
 * Pairs of a label and a value. Both sides have the same labels.
 */
facts: Array<[Sentence, Sentence]>, };

export type WhatIfAct = { 
/**
 * The change that moves it, such as `moment=2` for the second act after `begin`.
 */
change: string, label: string, 
/**
 * When it happened, since `begin`.
 */
time: number, };

export type SweepReport = { 
/**
 * What the moved act is.
 */
label: string, 
/**
 * The latest moment of the act.
 */
over: number, 
/**
 * The moment of the act in the story as it is written.
 */
at: number, 
/**
 * The stage shows the end of each run, and not the moment of its act.
 */
showsEnd: boolean, runs: number, bars: Array<SweepBar>, };

export type SweepBar = { 
/**
 * Empty if the story compares no settings.
 */
label: string, 
/**
 * Its settings are those that the story is written with.
 */
isAsWritten: boolean, 
/**
 * When each distinct moment begins. The first is 0.
 */
moments: Array<number>, 
/**
 * The labels of the time axis, each with its time.
 */
marks: Array<[string, number]>, stretches: Array<SweepStretch>, };

export type SweepStretch = { from: number, outcome: "lost" | "duplicated" | "reordered" | "failed" | "undecided" | "safe" | "impossible", 
/**
 * Selects a sentence of the label `reason` in messages/en/page/sweep.ftl.
 */
reason: string, 
/**
 * The name of a record that the reason applies to, and its partition.
 */
record: string | null, partition: string | null, 
/**
 * How many records have this outcome.
 */
count: number, };

export type Printed = { 
/**
 * As one would type it, without the cluster's address.
 */
command: string, 
/**
 * Each line ends with a line feed.
 */
output: string, 
/**
 * The same output in pieces.
 */
spans: Array<OutputSpan>, 
/**
 * How many earlier lines are omitted.
 */
leftOut: number, 
/**
 * False while the command is still running.
 */
done: boolean, };

export type OutputSpan = { text: string, meaning: Sentence | null, };

export type Answer = { 
/**
 * The question, phrased to fit its answer.
 */
title: Sentence, 
/**
 * From the question to its root cause. Empty if the question's subject does not exist.
 */
chain: Array<Step>, };

export type Step = { message: Sentence, 
/**
 * Chains of causes that hold at the same time. Only the last step of a chain has them.
 */
branches: Array<Array<Step>>, };

export type SuggestedQuestion = { question: import('./view').Question, title: Sentence, };

export type Selection = { "kind": "broker", id: number, } | { "kind": "controller", node: string, } | { "kind": "partition", name: string, } | { "kind": "replica", partition: string, broker: number, } | { "kind": "record", partition: string, broker: number, offset: number, } | { "kind": "message", key: string, } | { "kind": "parked", key: string, } | { "kind": "producer", node: string, } | { "kind": "consumer", node: string, } | { "kind": "group", name: string, } | { "kind": "connection", from: string, to: string | null, };

export type InspectorContent = { 
/**
 * None if the selection is not on the board at this position.
 */
inspection: Inspection | null, questions: Array<SuggestedQuestion>, };

export type Inspection = { title: Arg, 
/**
 * Sentences above the fields.
 */
notes: Array<Sentence>, 
/**
 * The first section has no title.
 */
sections: Array<Section>, };

export type Section = { title: Arg | null, fields: Array<Field>, };

export type Field = { name: Arg, value: Arg, meaning: Sentence, };

export type ExplainedLedger = { ledger: import('./view').Ledger, summary: Sentence, 
/**
 * Present if some records have no row.
 */
omitted: Sentence | null, 
/**
 * The history of the expanded row, if the ledger has that row.
 */
history: History | null, };

export type History = { 
/**
 * The record's loss or duplication, if any.
 */
problems: Array<Problem>, 
/**
 * From `send()` until now.
 */
steps: Array<Sentence>, };

export type Problem = { message: Sentence, prevention: Remedies, };

export type Remedies = { 
/**
 * Introduces them, or says that there is none.
 */
title: Sentence, 
/**
 * Alternatives: any one is enough.
 */
remedies: Array<Remedy>, };

export type Remedy = { 
/**
 * These are needed together.
 */
settings: Array<Sentence>, reason: Sentence, };

export type ExplainedMetric = { mbean: string, name: string, value: number, meaning: Sentence, };

export type NextTimer = { time: number, 
/**
 * Which timer it is, whose, and how long after `now`.
 */
due: Sentence, effect: Sentence, };
