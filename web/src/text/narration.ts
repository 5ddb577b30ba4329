// Tells what follows a person's act, one sentence at a time. Each sentence is chosen from the state that is on screen, never
// from what is expected to come, so it is true whichever way things go and wherever one scrubs to.

import type { Question } from '../engine/engine';
import type { ActMark, Board, LedgerRow, PartitionView, ReplicaView } from '../engine/view';
import { actedCaption } from './acted';
import { clientCaption } from './group_narration';
import { sentenceCase } from './quantity';
import { quorumCaption } from './quorum_narration';
import { brokerNames, type Caption, outcomeOf, recordCaption, recordName, say } from './record_fate';
import { type Suggestion, suggest } from './suggestion';

export interface Situation {
  board: Board;
  /** The one that the act reached first. */
  partition: PartitionView | undefined;
  act: ActMark;
  /** All acts of the person so far. */
  acts: readonly ActMark[];
  /** The kinds of moments that the partition has had since the act. */
  since: ReadonlySet<string>;
  /** Of the ledger: the newest record, then those that are lost. */
  rows: readonly LedgerRow[];
}

export interface Narration {
  caption: Caption;
  /** What the producer knows of the last record that the person sent. */
  outcome: { words: string; warns: boolean; question: Question } | null;
  lost: readonly LedgerRow[];
  suggestion: Suggestion | null;
}

/** A situation, taken apart. */
export interface Facts extends Situation {
  partition: PartitionView;
  command: string;
  /** The replicas on the brokers that the act names. */
  touched: readonly ReplicaView[];
  /** The one that the controller names. */
  leader: ReplicaView | undefined;
  /** The newest record, if the person sent it. */
  record: LedgerRow | undefined;
  lost: readonly LedgerRow[];
}

export function narrate(situation: Situation): Narration {
  const { board, partition, act, acts, rows } = situation;
  const special = (board.quorum && quorumCaption(board, board.quorum, act.line)) ?? clientCaption(board, act.line);
  const lost = rows.filter(({ fate }) => fate === 'lost');
  if (partition === undefined)
    return { caption: special ?? actedCaption(act.line), outcome: null, lost, suggestion: null };
  const [command = '', ...words] = act.line.split(/\s+/);
  const sending = acts.findLast(({ line }) => line.startsWith('produce '));
  const record = rows.find(({ sentAt }) => sending !== undefined && sentAt >= sending.time);
  const facts: Facts = {
    ...situation,
    partition,
    command,
    touched: partition.replicas.filter(({ broker }) => words.includes(`b${broker}`)),
    leader: partition.replicas.find(({ named }) => named),
    record,
    lost,
  };
  const caption = special ?? captionOf(facts) ?? actedCaption(act.line);
  return { caption, outcome: record === undefined ? null : outcomeOf(record, facts), lost, suggestion: suggest(facts) };
}

/** Null where there is nothing to add to what the act itself says. */
function captionOf(facts: Facts): Caption | null {
  const { command, leader, since, record, act, touched } = facts;
  // A stream of records has no one fate to tell.
  if (command === 'produce')
    return record === undefined || act.line.includes(' rate=')
      ? null
      : withElection(recordCaption(record, facts), facts);
  const isOurs = (command === 'crash' || command === 'start') && touched.length > 0;
  if (!isOurs && !since.has('leader-changed') && !since.has('isr-changed')) return null;
  if (leader === undefined) return leaderless(facts);
  if (command === 'start' && touched[0] !== undefined) return returned(touched[0], leader, facts);
  if (leader.role === 'offline') return leaderDown(leader, facts);
  return since.has('leader-changed') ? elected(leader, facts) : membership(facts);
}

function withElection(caption: Caption, { since, leader }: Facts): Caption {
  return since.has('leader-changed') && leader !== undefined
    ? say(caption.headline, `Broker ${leader.broker} leads now. ${caption.text}`)
    : caption;
}

function leaderless({ partition: { elr, lastKnownElr } }: Facts): Caption {
  const awaited = elr.length > 0 ? elr : lastKnownElr;
  const who = awaited.length === 0 ? 'a copy that may lead' : `broker ${awaited.join(' or ')}`;
  return say(
    'Nobody leads. Nothing can be written or read.',
    `No available copy is known to have every safe record. The controller waits for ${who}.`,
  );
}

function leaderDown(leader: ReplicaView, { touched, command, board, act }: Facts): Caption {
  const crashed = touched.length > 1 ? actedCaption(act.line).headline : 'You crashed the leader.';
  const what =
    command === 'crash' && touched.includes(leader) ? crashed : `The leader, broker ${leader.broker}, is down.`;
  const why = board.controllers.some(({ state }) => state === 'running')
    ? 'The controller misses its heartbeats, and waits until its session ends. That wait is shortened here.'
    : 'Only the controller can name one, and it is not running.';
  return say(`${what} No new ${touched.length > 1 ? 'leader' : 'one'} is named yet.`, why);
}

function elected(leader: ReplicaView, facts: Facts): Caption {
  const { lost, act, record, partition } = facts;
  const headline = `Broker ${leader.broker} leads now.`;
  const gone = lost.filter(({ loss }) => loss !== null && loss.at >= act.time);
  if (gone[0] !== undefined) {
    const what = gone.length === 1 ? `${sentenceCase(recordName(gone[0]))} is` : `${gone.length} records are`;
    return say(`${headline} ${what} lost.`, recordCaption(gone[0], facts).text);
  }
  if (partition.underMinIsr) return say(headline, tooFew(partition));
  // Until it has taken up its role, the ledger has not settled what is lost.
  if (leader.standing !== 'leads' || facts.rows.length === 0)
    return say(headline, 'Followers, producers and consumers turn to it.');
  return say(
    headline,
    recordNews(record, facts) ??
      'It has every record that was safe, so nothing is lost. Followers and clients turn to it.',
  );
}

/** Of a record that was still under way when the person acted. */
function recordNews(record: LedgerRow | undefined, { act }: Facts): string | null {
  if (record === undefined || record.fate === 'lost' || record.fate === 'not-stored') return null;
  if (record.fate === 'undecided') return `What becomes of ${recordName(record)} is not decided yet.`;
  if (record.committedAt !== null)
    return record.committedAt < act.time
      ? null
      : `${sentenceCase(recordName(record))}, which was under way, is safe now.`;
  const isWritten = record.places.some(({ holds }) => holds);
  return isWritten
    ? `${sentenceCase(recordName(record))} is not safe yet.`
    : 'The producer still has your record, and tries again.';
}

function tooFew({ effectiveMinInsyncReplicas: needed }: PartitionView): string {
  return `Fewer than ${needed} copies are in sync (min.insync.replicas): acks=all is refused, and the high watermark stands still.`;
}

/** The leader is the same; what changes is who is in sync. */
function membership(facts: Facts): Caption {
  const { partition, touched, record } = facts;
  const are = (replicas: readonly ReplicaView[]) =>
    `${sentenceCase(brokerNames(replicas))} ${replicas.length === 1 ? 'is' : 'are'}`;
  const unnoticed = touched.filter(({ role, membership }) => role === 'offline' && membership === 'in');
  if (unnoticed.length > 0)
    return say(
      `${are(unnoticed)} down, but still counted as in sync.`,
      'No new record becomes safe until the controller has noticed. That wait is shortened here.',
    );
  const out = partition.replicas.filter(({ membership }) => membership === 'out' || membership === 'joining');
  if (out.length === 0) return say('Every copy is in sync.', recordNews(record, facts) ?? 'Any of them could lead.');
  const rest =
    recordNews(record, facts) ?? 'The leader waits only for the copies in sync (the ISR), so writing goes on.';
  return say(`${are(out)} not in sync any more.`, partition.underMinIsr ? tooFew(partition) : rest);
}

function returned(replica: ReplicaView, leader: ReplicaView, facts: Facts): Caption {
  const { since, record } = facts;
  const name = `Broker ${replica.broker}`;
  if (replica.role === 'offline')
    return say(`${name} is back.`, 'It registers with the controller, once its old session has ended.');
  if (replica.named) return elected(leader, facts);
  if (leader.role === 'offline') return leaderDown(leader, facts);
  if (replica.divergesAt !== null)
    return say(
      `${name} is back, with a tail that the leader never had.`,
      `It follows broker ${leader.broker} now. Its first fetch shows that their logs part at offset ${replica.divergesAt}.`,
    );
  if (replica.membership === 'in') {
    const cut = since.has('truncated') ? 'What only it had is gone for good. ' : '';
    return say(
      `${name} is in sync again.`,
      cut + (recordNews(record, facts) ?? `Broker ${leader.broker} keeps leading.`),
    );
  }
  if (since.has('truncated'))
    return say(
      `${name} cuts off what only it had.`,
      "The leader's log decides, not the longest one. Then it fetches what it lacks.",
    );
  return say(
    `${name} is back, as a follower.`,
    `Broker ${leader.broker} leads. A copy counts as in sync once its fetch shows that it has caught up.`,
  );
}
