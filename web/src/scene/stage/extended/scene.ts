// Lays out a cluster with a controller quorum, groups or transactions, by adding them to the plain scene, which has
// only brokers and clients. A panel is the box of one replica's log, and a mark is a label that points at an offset,
// such as a consumer's position.

import type { RecordNature } from '../../../engine/view';
import { isInternal } from '../../../model/subjects/partition_name';
import { coordinatorRecordLabel, transactionCellLabels } from '../../../text/group_stage';
import { transactionWords } from '../../../text/labels/transaction';
import type { Frame } from '../../frame';
import { right } from '../../geometry';
import type { ArrowLine } from '../arrows';
import { labelWidth, type StageContents, type StageLayout, smallFontSize } from '../layout';
import type { PanelScene } from '../replica';
import { composeStage, contentsOf, type StageScene } from '../scene';
import { type ExtendedClients, extendedClients } from './clients';
import { GROUP_WIDTH, groupsOnStage, heightOfGroups } from './groups';
import { type MarkScene, placeMarks } from './marks';
import { isolatedControllers, type QuorumScene, quorumScene, reserveForQuorum } from './quorum';
import { coordinationMessages, isCoordination, quorumArrowsOf } from './traffic';

export interface ExtendedScene extends StageScene, ExtendedClients {
  quorum: QuorumScene | null;
  /** The fetch arrows between controllers. */
  quorumArrows: ArrowLine[];
  marks: MarkScene[];
}

/** In em: the width of the producers, broker names and one log together. */
const PLAIN_WIDTH = 40.5;
/** In em: the width of a consumer that shows its isolation level. */
const CONSUMER_WIDTH = 10;
const CELL_PADDING_PX = 8;

/**
 * Adds the partitions of topics that the caption names, such as internal ones, to `focus`: what the stage must keep in
 * view.
 */
function withNamedTopics(frame: Frame): Frame {
  // With two or more ordinary partitions, the stage has no column to spare.
  if (frame.board.partitions.filter(({ name }) => !isInternal(name)).length > 1) return frame;
  const namedPartitions = frame.board.partitions.filter(({ topic }) => frame.caption?.subjects.topics.includes(topic));
  return { ...frame, focus: [...frame.focus, ...namedPartitions.map(({ name }) => name)] };
}

export function extendedContents(frame: Frame): StageContents {
  const { consumers, producers, quorum } = frame.board;
  const groupCount = groupsOnStage(frame.board).length;
  const consumersWidth = Math.max(groupCount > 0 ? GROUP_WIDTH : 0, consumers.length > 0 ? CONSUMER_WIDTH : 0);
  const hasTransactions = producers.some(({ transaction }) => transaction);
  return {
    ...contentsOf(withNamedTopics(frame)),
    markLines: Math.max(2 * groupCount, consumers.length, hasTransactions ? 1 : 0),
    reserve: (shape, width) => ({
      consumersWidth,
      belowRows: heightOfGroups(groupCount, shape),
      ...(quorum && reserveForQuorum(frame, shape, width - PLAIN_WIDTH - consumersWidth)),
    }),
  };
}

/**
 * Removes the messages and connection faults that the plain stage must not draw: those of controllers and coordinators.
 */
function withoutCoordination(frame: Frame): Frame {
  const { board } = frame;
  const messages = board.messages.filter((message) => !isCoordination(board, message));
  // An isolated controller's card reports its isolation, so its cut links need no note on every broker.
  const isolated = isolatedControllers(board);
  const links = board.links.filter(({ from, to }) => !isolated.includes(from) && !isolated.includes(to));
  return { ...frame, board: { ...board, messages, links } };
}

/**
 * Adds a word below each record's offset: what a coordinator's record stores (`gist`), or its part in a transaction
 * (`nature`).
 */
function withKindLabels(panel: PanelScene): PanelScene {
  const { grid, em } = panel;
  const records = panel.records.map((record) => {
    const { nature, gist } = record.view;
    const hasHeight = grid.cellHeight > (record.name === '' ? 2.5 : 4) * smallFontSize(em);
    const gistWordings = gist ? coordinatorRecordLabel(gist) : [];
    const wordings = [gistWordings, nature ? transactionCellLabels(nature) : []].flat();
    const kindLabel = wordings.find((word) => hasHeight && labelWidth(word, em) < grid.cellWidth - CELL_PADDING_PX);
    return { ...record, kindLabel };
  });
  // A marker's shortest label is a tick or a cross. A key to the newest one follows the replica's role, space
  // permitting.
  const keys = records.flatMap(({ view, kindLabel }) => markerKey(view.nature, kindLabel));
  return { ...panel, records, roleDetails: [...panel.roleDetails, ...keys.slice(-1)] };
}

/** The explanation of a marker whose cell has space only for its shortest label. */
function markerKey(nature: RecordNature | null | undefined, label: string | undefined): string[] {
  if (nature !== 'commit-marker' && nature !== 'abort-marker') return [];
  const key = nature === 'commit-marker' ? transactionWords.commitKey : transactionWords.abortKey;
  return label === transactionCellLabels(nature).at(-1) ? [key] : [];
}

export function extendedScene(frame: Frame, layout: StageLayout): ExtendedScene {
  const { board } = frame;
  const { em } = layout;
  const base = { ...composeStage(withoutCoordination(withNamedTopics(frame)), layout, extendedClients), frame };
  const quorum = board.quorum === undefined ? null : quorumScene(base, board.quorum);
  const marks: MarkScene[] = [];
  const rows = base.rows.map((row) => {
    const replicas = row.replicas.map((panel) => panel && placeMarks(withKindLabels(panel)));
    marks.push(...replicas.flatMap((marked) => marked?.marks ?? []));
    // A combined broker and controller share one card.
    const voter = quorum?.placement === 'within' && quorum.voters.find(({ member }) => member.broker === row.broker.id);
    const card = voter ? { ...row.card, width: right(voter.card) + 0.4 * em - row.card.x } : row.card;
    return { ...row, card, replicas: replicas.map((marked) => marked?.panel ?? null) };
  });
  // The mark of the last stable offset takes the place of the label "ack waits".
  const hasStableMark = marks.some(({ kind }) => kind === 'stable');
  const waits = base.waits.map((wait) => (wait.kind === 'produce' && hasStableMark ? { ...wait, label: '' } : wait));
  const messages = [...base.messages, ...coordinationMessages(base, quorum)];
  return { ...base, rows, quorum, marks, waits, messages, quorumArrows: quorumArrowsOf(base, quorum) };
}
