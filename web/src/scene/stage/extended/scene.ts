// The scene of a cluster with a controller quorum, groups or transactions. It reserves space in the plain scene and fills it.

import { isInternal } from '../../../model/partition_name';
import { gistWord, transactionText } from '../../../text/group_stage';
import type { Frame } from '../../frame';
import { right } from '../../geometry';
import { textWidth } from '../../text_width';
import type { ArrowLine } from '../arrows';
import { type StageContents, type StageLayout, smallText } from '../layout';
import type { PanelScene } from '../replica';
import { composeStage, contentsOf, type StageScene } from '../scene';
import { type ExtendedClients, extendedClients } from './clients';
import { GROUP_WIDTH, groupsOnStage, reserveForGroups } from './groups';
import { type MarkScene, placeMarks } from './marks';
import { isAboutQuorum, isolated, type QuorumScene, quorumScene, reserveForQuorum } from './quorum';
import { coordinationMessages, isCoordination, wiresOf } from './traffic';

export interface ExtendedScene extends StageScene, ExtendedClients {
  quorum: QuorumScene | null;
  /** The fetch arrows between controllers. */
  wires: ArrowLine[];
  /** Labels that point at offsets, such as a consumer's position. */
  marks: MarkScene[];
}

/** Widths in em: of the producers, broker names and one log together; and of a consumer that shows its isolation level. */
const PLAIN_WIDTH = 40.5;
const CONSUMER_WIDTH = 10;

/** Adds the partitions of an internal topic to the focus if the caption names that topic. */
function withNamedTopics(frame: Frame): Frame {
  // With two other partitions on the stage, no column is left for it.
  if (frame.board.partitions.filter(({ name }) => !isInternal(name)).length > 1) return frame;
  const named = frame.board.partitions.filter(({ topic }) => frame.caption?.subjects.topics.includes(topic));
  return { ...frame, focus: [...frame.focus, ...named.map(({ name }) => name)] };
}

export function extendedContents(frame: Frame): StageContents {
  const { board } = frame;
  const contents = contentsOf(withNamedTopics(frame));
  const groups = groupsOnStage(board).length;
  const readers = groups > 0 ? GROUP_WIDTH : contents.hasConsumers ? CONSUMER_WIDTH : 0;
  const showsLogs = board.quorum !== undefined && isAboutQuorum(frame);
  return {
    ...contents,
    markLines: Math.max(
      2 * groups,
      board.consumers.length,
      Number(board.producers.some(({ transaction }) => transaction)),
    ),
    reserve: (shape, width) => ({
      readers,
      ...reserveForGroups(groups, shape),
      ...(board.quorum && reserveForQuorum(board.controllers.length, showsLogs, shape, width - PLAIN_WIDTH - readers)),
    }),
  };
}

/** Removes the messages and connection faults that the plain stage must not draw: those of controllers and coordinators. */
function withoutCoordination(frame: Frame): Frame {
  const { board } = frame;
  const messages = board.messages.filter((message) => !isCoordination(board, message));
  // An isolated controller's card says so, which saves a note on every broker.
  const cutOff = isolated(board);
  const links = board.links.filter(({ from, to }) => !cutOff.includes(from) && !cutOff.includes(to));
  return { ...frame, board: { ...board, messages, links } };
}

/** Adds a word below each record's offset: the kind of a marker or coordinator record, or "open" in an open transaction. */
function withCellWords(panel: PanelScene): PanelScene {
  const [{ cellWidth, cellHeight }, size] = [panel.grid, smallText(panel.em)];
  const records = panel.records.map((record) => {
    const [{ nature, gist }, lines] = [record.view, record.name === '' ? 2.5 : 4];
    const words = [gist ? gistWord(gist) : [], nature ? transactionText.cell[nature] : []].flat();
    return {
      ...record,
      word: words.find((word) => cellHeight > lines * size && textWidth(word, size) < cellWidth - 8),
    };
  });
  return { ...panel, records };
}

export function extendedScene(frame: Frame, layout: StageLayout): ExtendedScene {
  const [{ board }, { em }] = [frame, layout];
  const base = composeStage(withoutCoordination(withNamedTopics(frame)), layout, extendedClients);
  const quorum = board.quorum === undefined ? null : quorumScene(frame, board.quorum, layout, base.rows);
  const marks: MarkScene[] = [];
  const rows = base.rows.map((row) => {
    const replicas = row.replicas.map((panel) => panel && placeMarks(withCellWords(panel)));
    marks.push(...replicas.flatMap((one) => one?.marks ?? []));
    // A combined broker and controller share one card.
    const combinedVoter =
      quorum?.place === 'within' ? quorum.voters.find(({ member }) => member.broker === row.broker.id) : undefined;
    const card =
      combinedVoter === undefined
        ? row.card
        : { ...row.card, width: right(combinedVoter.card) + 0.4 * em - row.card.x };
    return { ...row, card, replicas: replicas.map((one) => one?.panel ?? null) };
  });
  return {
    ...base,
    rows,
    quorum,
    marks,
    // The label of the last stable offset takes the place of "ack waits".
    waits: base.waits.map((wait) =>
      wait.kind === 'produce' && marks.some(({ kind }) => kind === 'stable') ? { ...wait, label: '' } : wait,
    ),
    wires: wiresOf(board, quorum, em),
    messages: [...base.messages, ...coordinationMessages(frame, base, quorum)],
  };
}
