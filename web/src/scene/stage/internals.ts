// The stage's Internals layer. It adds notes with each replica's offsets and what the leader knows of it, and lists the
// metadata, the clients' counters and every message. An idle message is routine traffic.

import type { Board, ConsumerView, GroupView, PartitionView, ProducerView, ReplicaView } from '../../engine/view';
import { type Entity, sameEntity } from '../../model/subjects/entity';
import { groupLagLabel, groupStateLabel } from '../../text/group_stage';
import { boardWords } from '../../text/labels/board';
import { groupWords } from '../../text/labels/group';
import { internalsWords as text } from '../../text/labels/internals';
import { quorumWords } from '../../text/labels/quorum';
import { stageWords } from '../../text/labels/stage';
import { transactionWords } from '../../text/labels/transaction';
import { nodeName } from '../../text/phrases';
import { controllerRoleLabel } from '../../text/quorum_stage';
import { describeMessage, faultyLinks } from '../message';
import { processName } from '../replica';
import { type Note, notesOf, PRIORITY } from './notes';
import type { Extension, Subject } from './plan';
import type { StageScene } from './scene';

/** A line in the list below the stage. Clicking it selects the item that it describes, if there is one. */
export interface ListEntry {
  key: string;
  entity: Entity | null;
  name: string;
  details: string;
}

/** Lateness under a second is not mentioned: every follower is briefly late. */
const MIN_LATENESS_MICROS = 1e6;
const MAX_LISTED = 40;

const joinDetails = (...parts: (string | false | null | undefined)[]): string => parts.filter(Boolean).join(' · ');

function entry(entity: Entity | null, name: string, details = ''): ListEntry {
  return { key: JSON.stringify(entity ?? name), entity, name, details };
}

/** What the leader knows of this follower, or whom this leader waits for. */
function leaderKnowledge({ partition, replica }: Subject, time: number): string {
  if (partition === undefined || replica === undefined) return '';
  const { leaderKnows, behindSince, standing } = replica;
  const awaitedIds = partition.replicas.flatMap(({ counts: isAwaited, broker }) => (isAwaited ? broker : []));
  if (leaderKnows === null)
    return standing === 'leads' ? text.highWatermarkWaitsFor({ ids: awaitedIds.sort((a, b) => a - b) }) : '';
  const lateness = behindSince === null ? 0 : time - behindSince;
  // `leaderKnows` is -1 before the follower's first fetch.
  const known = leaderKnows >= 0 ? stageWords.leaderKnows({ offset: leaderKnows }) : text.notHeardYet;
  return joinDetails(known, lateness >= MIN_LATENESS_MICROS && text.followerLag({ micros: lateness }));
}

function offsetsOf({
  logEndOffset,
  highWatermark,
  lastStableOffset,
  logStartOffset,
  leaderEpoch,
  preferred,
}: ReplicaView): string {
  return joinDetails(
    text.logEnd({ offset: logEndOffset }),
    highWatermark !== null && boardWords.highWatermark({ offset: highWatermark }),
    lastStableOffset !== null && lastStableOffset !== highWatermark && text.lastStable({ offset: lastStableOffset }),
    boardWords.epoch({ epoch: leaderEpoch }),
    logStartOffset > 0 && text.logStart({ offset: logStartOffset }),
    preferred && boardWords.preferred,
  );
}

export const internalsExtension: Extension = {
  plan: (plan) => ({ ...plan, noteLines: plan.noteLines + 2 }),

  notes(subject, { frame }): Note[] {
    const { broker, replica, isMain } = subject;
    const { state, metadataBehind: count } = broker;
    const style = { part: 'internal', priority: PRIORITY.important, startsLine: true };
    // If the offsets do not fit, the last ones are left out.
    const offsets = replica ? offsetsOf(replica).split(' · ') : [];
    const wordings = offsets.map((_, omitted) => offsets.slice(0, offsets.length - omitted).join(' · '));
    return [
      { ...style, wordings },
      ...notesOf([leaderKnowledge(subject, frame.board.time)], style),
      ...notesOf([isMain && state !== 'down' && count > 0 && text.metadataBehind({ count })], {
        ...style,
        look: 'fault',
      }),
    ];
  },
};

/** The list below the stage: partitions, metadata, controllers, clients, groups and faulty connections. */
export function stateEntriesOf({ grids, plan: { frame } }: StageScene): ListEntry[] {
  const { quorum, controllers, producers, consumers, groups = [] } = frame.board;
  return [
    ...grids.map(({ partition }) => partitionEntry(partition)),
    metadataEntry(frame.board),
    ...controllers.map((controller) => {
      const { node, active, state } = controller;
      const member = quorum?.members.find((member) => member.node === node);
      const role = quorum && member && controllerRoleLabel(controller, member, quorum);
      const details = role ?? joinDetails(active && text.active, boardWords.state[state]);
      return entry({ kind: 'controller', node }, nodeName(node), details);
    }),
    ...producers.map(producerEntry),
    ...consumers.map(consumerEntry),
    ...groups.map(groupEntry),
    ...faultyLinks(frame).map(({ from, to, state, purpose }) => {
      const fault = text.connectionState({ from: processName(from), to: processName(to), state });
      return entry({ kind: 'connection', from, to }, joinDetails(fault, purpose));
    }),
  ];
}

function partitionEntry(partition: PartitionView): ListEntry {
  const { name, leader, leaderEpoch, isr, elr, minInsyncReplicas, underMinIsr, underReplicated } = partition;
  const details = joinDetails(
    leader === null && boardWords.noLeader,
    boardWords.epoch({ epoch: leaderEpoch }),
    boardWords.isr({ isr }),
    elr.length > 0 && text.elr({ ids: elr }),
    text.minInsync({ count: minInsyncReplicas }),
    underMinIsr ? boardWords.underMinIsr : underReplicated && boardWords.underReplicated,
  );
  return entry({ kind: 'partition', name }, name, details);
}

function metadataEntry({ brokers, controllers, quorum }: Board): ListEntry {
  const active = controllers.find((controller) => controller.active);
  const running = brokers.filter(({ state }) => state !== 'down');
  const behind = running.filter(({ metadataBehind }) => metadataBehind > 0);
  const details = joinDetails(
    quorum && quorumWords.state(quorum),
    active && text.metadataOffset({ offset: active.metadataOffset }),
    active && running.length > 0 && behind.length === 0 && text.everyBrokerHasMetadata,
    ...behind.map(({ id, metadataBehind }) => text.brokerBehind({ id, count: metadataBehind })),
  );
  return entry(null, text.metadata, details);
}

function producerEntry(producer: ProducerView): ListEntry {
  const { node, acks, state, transaction } = producer;
  // With acks=0 no broker answers; the producer only counts what it has sent.
  const counts = (['sent', 'waiting', 'inFlight', 'acknowledged', 'failed'] as const)
    .filter((count) => producer[count] > 0 && (count !== 'acknowledged' || acks !== '0'))
    .map((count) => text[count]({ count: producer[count] }));
  const states = [state && boardWords.state[state], transaction?.state && transactionWords.state[transaction.state]];
  return entry(
    { kind: 'producer', node },
    processName(node),
    joinDetails(boardWords.acks({ acks }), ...states, ...counts),
  );
}

function consumerEntry({ node, state, partitions }: ConsumerView): ListEntry {
  const partitionDetails = partitions.map(({ partition, position, saved, lag }) => {
    const committed = saved !== null && boardWords.savedOffset({ offset: saved });
    const facts = [text.position({ offset: position }), committed, lag !== null && text.lag({ lag })];
    return `${partition}: ${facts.filter(Boolean).join(', ')}`;
  });
  return entry({ kind: 'consumer', node }, node, joinDetails(state && boardWords.state[state], ...partitionDetails));
}

function groupEntry(group: GroupView): ListEntry {
  const members = groupWords.members({
    count: group.members.filter(({ listed: isRegistered }) => isRegistered).length,
  });
  const details = joinDetails(groupStateLabel(group) || members, groupLagLabel(group), groupWords.coordinator(group));
  return entry({ kind: 'group', name: group.name }, groupWords.name({ name: group.name }), details);
}

/**
 * Messages in flight, then requests that wait at brokers (`parked`). Those about no partition on the stage are left
 * out.
 */
export function messageEntriesOf({
  grids,
  plan: {
    frame: { board, idleMessages, selected },
  },
}: StageScene): ListEntry[] {
  const partOnStage = <Part extends { partition: string }>(parts: readonly Part[]) =>
    parts.find((part) => grids.some(({ partition }) => partition.name === part.partition));
  const messages = board.messages.flatMap((message): ListEntry[] => {
    const entity = { kind: 'message', key: message.key } as const;
    const part = partOnStage(message.parts) ?? null;
    const isHidden = (message.idle && !idleMessages) || (message.parts.length > 0 && part === null);
    if (isHidden && !sameEntity(selected, entity)) return [];
    return [entry(entity, describeMessage(message, part), message.held ? boardWords.held : '')];
  });
  const parked = board.parked.flatMap(({ key, kind, from, broker, parts, since }): ListEntry[] => {
    const part = partOnStage(parts);
    if (part === undefined) return [];
    const name = boardWords.parkedDescription({
      from: processName(from),
      broker,
      what: boardWords.parkedRequest({ kind, offset: part.offset }),
    });
    const micros = board.time - since;
    return [entry({ kind: 'parked', key }, micros < 1000 ? name : text.waitedFor({ request: name, micros }))];
  });
  const all = [...messages, ...parked];
  const omittedCount = all.length - MAX_LISTED;
  return omittedCount > 0 ? [...all.slice(0, MAX_LISTED), entry(null, '', text.more({ count: omittedCount }))] : all;
}
