// Data for the stage's Internals layer. Below each log it adds the offsets and what the leader knows of the replica.
// Below the stage it lists the metadata, the clients' counters and every message. A panel is the box of one replica's
// log, an entity is something that the user can select, and an idle message is routine traffic. `em` is the font size
// in px.

import type { Board, ConsumerView, GroupView, PartitionView, ProducerView } from '../../engine/view';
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
import { bottom, type Rect } from '../geometry';
import { describeMessage, faultyLinks, messageLabel } from '../message';
import { BAND_HEIGHT } from './layout';
import { dedupeLabels } from './messages';
import type { PanelScene } from './replica';
import type { StageScene } from './scene';

/** A band: the two lines of details below a replica's log. */
export interface BandScene {
  panel: PanelScene;
  rect: Rect;
  /** What the leader knows of this follower, or whom this leader waits for. */
  leaderKnowledge: string;
  /** `leaderKnowledge` as a full sentence. */
  description: string;
  /** px from the band's left edge to the offset that the leader knows. */
  knownOffsetX: number | null;
  offsets: string;
}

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
  return { key: entity && 'key' in entity ? entity.key : `${entity?.kind}|${name}`, entity, name, details };
}

/** Adds metadata lag to the brokers, and labels the messages that neither their records nor their arrow explain. */
export function withInternals<Scene extends StageScene>(scene: Scene): Scene {
  const rows = scene.rows.map((row) => {
    const { state, metadataBehind } = row.broker;
    const isBehind = state !== 'down' && metadataBehind > 0;
    return {
      ...row,
      stateLabel: joinDetails(row.stateLabel, isBehind && text.metadataBehind({ count: metadataBehind })),
    };
  });
  const messages = scene.messages.map((message) => {
    const { view, part, recordLabels, label } = message;
    const isExplained = view.idle || view.kind === 'fetch' || recordLabels.length > 0 || label !== '';
    return isExplained ? message : { ...message, label: messageLabel(view, part) };
  });
  return { ...scene, rows, messages: dedupeLabels(messages) };
}

export function bandOf(panel: PanelScene): BandScene {
  const { frame, em, partition, replica, grid } = panel;
  const { leaderKnows, behindSince, highWatermark, lastStableOffset, logStartOffset } = replica;
  const lateness = behindSince === null ? 0 : frame.board.time - behindSince;
  const awaitedIds = partition.replicas.flatMap(({ counts: isAwaited, broker }) => (isAwaited ? broker : []));
  const leaderText =
    replica.standing === 'leads' ? text.highWatermarkWaitsFor({ ids: awaitedIds.sort((a, b) => a - b) }) : '';
  // `leaderKnows` is a follower's log end offset as its leader knows it: -1 before the first fetch, and null on a
  // leader.
  const hasLeaderHeard = leaderKnows !== null && leaderKnows >= 0;
  const knownText = hasLeaderHeard ? stageWords.leaderKnows({ offset: leaderKnows }) : text.notHeardYet;
  const followerText = joinDetails(
    knownText,
    lateness >= MIN_LATENESS_MICROS && text.followerLag({ micros: lateness }),
  );
  return {
    panel,
    rect: { ...panel.rect, y: bottom(panel.rect), height: BAND_HEIGHT * em },
    leaderKnowledge: leaderKnows === null ? leaderText : followerText,
    description:
      leaderKnows === null ? leaderText : text.leaderKnowledge({ follower: replica.broker, offset: leaderKnows }),
    knownOffsetX: hasLeaderHeard ? grid.xOf(leaderKnows) - panel.rect.x : null,
    offsets: joinDetails(
      text.logEnd({ offset: replica.logEndOffset }),
      highWatermark !== null && boardWords.highWatermark({ offset: highWatermark }),
      lastStableOffset !== null && lastStableOffset !== highWatermark && text.lastStable({ offset: lastStableOffset }),
      boardWords.epoch({ epoch: replica.leaderEpoch }),
      logStartOffset > 0 && text.logStart({ offset: logStartOffset }),
      replica.preferred && boardWords.preferred,
    ),
  };
}

/** The list below the stage: partitions, metadata, controllers, clients, groups and faulty connections. */
export function stateEntriesOf({ headings, frame }: StageScene): ListEntry[] {
  const { quorum, controllers, producers, consumers, groups = [] } = frame.board;
  return [
    ...headings.map(({ partition }) => partitionEntry(partition)),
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
      const fault = text.connectionState({ from: nodeName(from), to: nodeName(to), state });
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
  return entry({ kind: 'producer', node }, node, joinDetails(boardWords.acks({ acks }), ...states, ...counts));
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
export function messageEntriesOf({ headings, frame: { board, idleMessages, selected } }: StageScene): ListEntry[] {
  const partOnStage = <Part extends { partition: string }>(parts: readonly Part[]) =>
    parts.find((part) => headings.some(({ partition }) => partition.name === part.partition));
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
      from: nodeName(from),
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
