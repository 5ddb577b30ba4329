// Data for the stage's Internals layer. Below each log it adds the offsets and what the leader knows of the replica. Below the
// stage it lists the metadata, the clients' counters and every message.

import type { Board, ConsumerView, GroupView, PartitionView, ProducerView } from '../../engine/view';
import { type Entity, sameEntity } from '../../model/entity';
import { USUAL_DELAY } from '../../model/free_play';
import { boardText } from '../../text/board';
import { groupText, transactionText } from '../../text/group_stage';
import { internalsText as text } from '../../text/internals';
import { nodeName } from '../../text/quantity';
import { quorumText, roleWords } from '../../text/quorum_stage';
import { stageText } from '../../text/stage';
import type { Frame } from '../frame';
import { bottom, type Rect } from '../geometry';
import { describeMessage, messageLabel } from '../message';
import { BAND } from './layout';
import { dedupeLabels } from './messages';
import type { PanelScene } from './replica';
import type { StageScene } from './scene';

/** A band: the two lines of details below a replica's log. */
export interface BandScene {
  panel: PanelScene;
  rect: Rect;
  /** What the leader knows of this follower, or whom this leader waits for. */
  known: string;
  /** The same in a sentence. */
  description: string;
  /** px from the band's left edge to the offset that the leader knows. */
  reach: number | null;
  offsets: string;
}

/** A line in the list below the stage. Clicking it selects the item that it describes, if there is one. */
export interface ListEntry {
  key: string;
  entity: Entity | null;
  name: string;
  words: string;
}

/** Lateness under a second is not mentioned: every follower is briefly late. */
const MIN_LATENESS_MICROS = 1e6;
const MAX_LISTED = 40;

const joined = (...words: (string | false | null | undefined)[]): string => words.filter(Boolean).join(' · ');

/** Adds metadata lag to the brokers, and labels the messages that neither their records nor their arrow explain. */
export function withInternals<Scene extends StageScene>(scene: Scene): Scene {
  const rows = scene.rows.map((row) => {
    const { state, metadataBehind } = row.broker;
    const isBehind = state !== 'down' && metadataBehind > 0;
    return { ...row, state: joined(row.state, isBehind && text.metadataBehind(metadataBehind)) };
  });
  const messages = scene.messages.map((sprite) => {
    const { view, part, recordLabels, label } = sprite;
    const isExplained = view.idle || view.kind === 'fetch' || recordLabels.length > 0 || label !== '';
    return isExplained ? sprite : { ...sprite, label: messageLabel(view, part) };
  });
  return { ...scene, rows, messages: dedupeLabels(messages) };
}

export function bandsOf({ rows }: StageScene): BandScene[] {
  return rows.flatMap(({ replicas }) => replicas.flatMap((panel) => (panel ? bandOf(panel) : [])));
}

function bandOf(panel: PanelScene): BandScene {
  const { frame, em, partition, replica, grid } = panel;
  const { leaderKnows, behindSince, highWatermark, lastStableOffset, logStartOffset } = replica;
  const late = behindSince === null ? 0 : frame.board.time - behindSince;
  const awaitedBrokers = partition.replicas.filter(({ counts }) => counts).map(({ broker }) => broker);
  const hasLeaderHeard = leaderKnows !== null && leaderKnows >= 0;
  const leaderText = replica.standing === 'leads' ? text.waitsFor(awaitedBrokers.sort((a, b) => a - b)) : '';
  const followerText = hasLeaderHeard ? stageText.leaderKnows(leaderKnows) : text.notHeardYet;
  return {
    panel,
    rect: { ...panel.panel, y: bottom(panel.panel), height: BAND * em },
    known: leaderKnows === null ? leaderText : joined(followerText, late >= MIN_LATENESS_MICROS && text.late(late)),
    description: leaderKnows === null ? leaderText : text.known(replica.broker, leaderKnows),
    reach: hasLeaderHeard ? grid.x(leaderKnows) - panel.panel.x : null,
    offsets: joined(
      text.logEnd(replica.logEndOffset),
      highWatermark !== null && boardText.highWatermark(highWatermark),
      lastStableOffset !== null && lastStableOffset !== highWatermark && text.lastStable(lastStableOffset),
      boardText.epoch(replica.leaderEpoch),
      logStartOffset > 0 && text.logStart(logStartOffset),
      replica.preferred && boardText.preferred,
    ),
  };
}

const fact = (entity: Entity | null, name: string, words = '', key = `${entity?.kind}|${name}`) => ({
  key,
  entity,
  name,
  words,
});

/** The list below the stage: partitions, metadata, controllers, clients, groups and faulty connections. */
export function factsOf({ headings }: StageScene, { board, live }: Frame): ListEntry[] {
  const { quorum, controllers, groups = [] } = board;
  return [
    ...headings.map(({ partition }) => partitionFact(partition)),
    metadataFact(board),
    ...controllers.map((controller) => {
      const { node, active, state } = controller;
      const member = quorum?.members.find((one) => one.node === node);
      const words = quorum && member && roleWords(controller, member, quorum);
      const entity = { kind: 'controller', node } as const;
      return fact(entity, nodeName(node), words ?? joined(active && text.active, boardText.state[state]));
    }),
    ...board.producers.map(producerFact),
    ...board.consumers.map(consumerFact),
    ...groups.map(groupFact),
    // Free play adds a small delay to every connection, which is not worth listing.
    ...board.links
      .filter(({ state, delay }) => !live || state !== 'slow' || (delay ?? 0) > USUAL_DELAY)
      .map(({ from, to, state, purpose }) =>
        fact({ kind: 'connection', from, to }, joined(text.link(nodeName(from), nodeName(to), state), purpose), ''),
      ),
  ];
}

function partitionFact(partition: PartitionView): ListEntry {
  const { name, leader, leaderEpoch, isr, elr, minInsyncReplicas, underMinIsr, underReplicated } = partition;
  const words = joined(
    leader === null && boardText.noLeader,
    boardText.epoch(leaderEpoch),
    boardText.isr(isr),
    elr.length > 0 && text.elr(elr),
    text.minInsync(minInsyncReplicas),
    underMinIsr ? boardText.underMinIsr : underReplicated && boardText.underReplicated,
  );
  return fact({ kind: 'partition', name }, name, words);
}

function metadataFact({ brokers, controllers, quorum }: Board): ListEntry {
  const active = controllers.find((controller) => controller.active);
  const running = brokers.filter(({ state }) => state !== 'down');
  const behind = running.filter(({ metadataBehind }) => metadataBehind > 0);
  const words = joined(
    quorum && quorumText.state(quorum),
    active && text.metadataOffset(active.metadataOffset),
    active && running.length > 0 && behind.length === 0 && text.everyBrokerHasMetadata,
    ...behind.map(({ id, metadataBehind }) => text.brokerBehind(id, metadataBehind)),
  );
  return fact(null, text.metadata, words);
}

function producerFact(producer: ProducerView): ListEntry {
  const { node, acks, state, transaction } = producer;
  // With acks=0 no broker answers; the producer only counts what it has sent.
  const counts = (['sent', 'waiting', 'inFlight', 'acknowledged', 'failed'] as const)
    .filter((count) => producer[count] > 0 && (count !== 'acknowledged' || acks !== '0'))
    .map((count) => text[count](producer[count]));
  const states = [state && boardText.state[state], transaction?.state && transactionText.state[transaction.state]];
  return fact({ kind: 'producer', node }, node, joined(boardText.acks(acks), ...states, ...counts));
}

function consumerFact({ node, state, partitions }: ConsumerView): ListEntry {
  const places = partitions.map(
    ({ partition, position, saved, lag }) =>
      `${partition}: ${[text.position(position), saved !== null && boardText.saved(saved), lag !== null && text.lag(lag)].filter(Boolean).join(', ')}`,
  );
  return fact({ kind: 'consumer', node }, node, joined(state && boardText.state[state], ...places));
}

function groupFact(group: GroupView): ListEntry {
  const members = groupText.members(group.members.filter(({ listed }) => listed).length);
  const words = joined(groupText.state(group) || members, groupText.lag(group), groupText.coordinator(group));
  return fact({ kind: 'group', name: group.name }, groupText.name(group.name), words);
}

/** The messages in flight, then the requests that brokers hold. Those that concern only partitions off the stage are left out. */
export function trafficOf({ headings }: StageScene, { board, idleMessages, selected }: Frame): ListEntry[] {
  const partOnStage = <Part extends { partition: string }>(parts: readonly Part[]) =>
    parts.find((part) => headings.some(({ partition }) => partition.name === part.partition));
  const messages = board.messages.flatMap((message): ListEntry[] => {
    const entity = { kind: 'message', key: message.key } as const;
    const part = partOnStage(message.parts) ?? null;
    const isWanted = (idleMessages || !message.idle) && (part !== null || message.parts.length === 0);
    if (!isWanted && !sameEntity(selected, entity)) return [];
    return [fact(entity, describeMessage(message, part), message.held ? boardText.held : '', message.key)];
  });
  const parked = board.parked.flatMap(({ key, kind, from, broker, parts, since }): ListEntry[] => {
    const part = partOnStage(parts);
    if (part === undefined) return [];
    const name = boardText.parkedSaid(nodeName(from), broker, boardText.waitsFor(kind, part.offset));
    return [{ key, entity: { kind: 'parked', key }, name: name + text.waited(board.time - since), words: '' }];
  });
  const all = [...messages, ...parked];
  const rest = all.length - MAX_LISTED;
  return rest > 0 ? [...all.slice(0, MAX_LISTED), fact(null, '', text.more(rest))] : all;
}
