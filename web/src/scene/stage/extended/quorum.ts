// Adds a quorum's controllers to the stage. Each is a card with its copy of the metadata log, which has a cell for each
// batch. In a run that is not about them they share one card. A voter is Kafka's word for a controller of the quorum.

import type { Board, ControllerView, QuorumMemberView, QuorumView } from '../../../../types/view';
import { boardLabels } from '../../../text/labels/board';
import { layersLabels } from '../../../text/labels/layers';
import { stageLabels } from '../../../text/labels/stage';
import { batchDescription, cellLines } from '../../../text/quorum_stage';
import type { Words } from '../../../text/words';
import type { BoxLook } from '../../../tokens/looks';
import { type Frame, selectable } from '../../frame';
import { bottom, clamp, inflate, middle, type Rect, right } from '../../geometry';
import { linkState } from '../../message';
import { modeOf } from '../../mode';
import { arrowPaths } from '../../parts/arrow_paths';
import { commandButtons } from '../../parts/broker_rows';
import { stageOf, worded } from '../../parts/described';
import { flow, type Note, notesOf, PRIORITY, whyNote } from '../../parts/notes';
import type { Card, Extension, PlacedCard, PlacedStage, StageLayout } from '../../parts/plan';
import { buttonHeight, HEADING_LINE } from '../../parts/sizes';
import { captionHighlights, isAnyCaptionAbout, isLayerDrawn } from '../../parts/subjects';
import { profileOf } from '../../profile';
import { CORNER_RADIUS, type Route, routeVia } from '../../route';
import { chip, FOCUSABLE, glow, layer, lineLayer, type Path, type Shape } from '../../shape';
import { fitsIn, shorten, widestOf } from '../../typesetting';
import { foldLabel, foldShape } from '../folds';

/** In em. */
const CELL = { minWidth: 4, maxWidth: 6.4, height: 3.2, foldPadding: 0.5 };
const PADDING = { wide: { x: 0.7, y: 0.4 }, other: { x: 0.4, y: 0.2 } };
const GAP = 0.3;
/** As shares of the corridor, from its far side: where the lines run, and where messages begin and end. */
const IN_CORRIDOR = { line: 0.35, ends: 0.55 };
const HEAD_WIDTH = { narrow: 9.2, medium: 15, button: 5.2 };
const MAX_CELLS = 7;

/** Whether the run is about the controllers. This seldom changes while a story plays, so the layout stays. */
function isAboutQuorum(frame: Frame): boolean {
  if (frame.picture === 'cluster' || frame.picture === 'tape') return false;
  const { board, timeline, selected, idleMessages } = frame;
  const isHealthy = board.quorum?.state === 'active' && board.controllers.every(({ state }) => state === 'running');
  const isWanted =
    modeOf(frame).isHandsOn || idleMessages || selected?.kind === 'controller' || board.partitionCount === 0;
  const isInCaptions = isAnyCaptionAbout(frame, 'quorum') || isAnyCaptionAbout(frame, 'controller');
  if (!isHealthy || isWanted || isInCaptions) return true;
  return timeline.acts.some(({ processes }) => board.controllers.some(({ node }) => processes.includes(node)));
}

/** Whether most captions are about the controllers. */
function isQuorumStory(frame: Frame): boolean {
  const { captions } = frame.timeline;
  const count = captions.filter(({ subjects }) => subjects.signs.includes('quorum')).length;
  return profileOf(frame).hasDetail && 2 * count > captions.length;
}

const TOKENS = {
  active: { symbol: '★', look: 'chosen' },
  standby: { symbol: '', look: 'waitingCount' },
  down: { symbol: '✕', look: 'anomalous' },
} as const;

/** One card for all controllers: a token for each, and what is wrong with them. */
function sharedCard(words: Words, { controllers }: Board, quorum: QuorumView): Card {
  const labels = layersLabels(words);
  const tokens = controllers.map(({ node, active, state }, index): Note => {
    const isDown = state !== 'running';
    const running = active && quorum.state === 'active' ? TOKENS.active : TOKENS.standby;
    const { symbol, look } = isDown ? TOKENS.down : running;
    const text = `${node.replace(/^\D+/, '')} ${symbol}`.trimEnd();
    const name = [words.nodeName(node), isDown && boardLabels(words).state[state]].filter(Boolean).join(', ');
    return {
      part: 'who',
      wordings: [text],
      look,
      startsLine: index === 0,
      priority: PRIORITY.outcome,
      isAttached: index > 0,
      attributes: {
        ...FOCUSABLE,
        'aria-label': `${text}: ${name}`,
        title: name,
        'data-controller': node,
        'data-state': state,
      },
      interaction: { entity: { kind: 'controller', node } },
    };
  });
  const count = controllers.filter(({ state }) => state === 'down').length;
  const notes = [
    ...(quorum.state === 'active' ? [] : [{ ...quorumState(words, quorum), priority: PRIORITY.pinned }]),
    ...tokens,
    ...notesOf([count > 0 && labels.controllersDown({ count, of: controllers.length })], {
      look: 'fault',
      priority: PRIORITY.important,
      startsLine: true,
    }),
  ];
  const nodes = controllers.map(({ node }) => node);
  const isDown = quorum.state === 'no-majority';
  return { kind: 'controller', nodes, title: labels.controllers, entity: null, notes, isDown };
}

const QUORUM_LOOKS = { active: 'quiet', electing: 'anomalous', 'no-majority': 'anomalous' } as const;

const quorumState = (words: Words, quorum: QuorumView): Note => ({
  part: 'quorum-state',
  wordings: [layersLabels(words).quorumState(quorum)],
  look: QUORUM_LOOKS[quorum.state],
  priority: PRIORITY.important,
});

const describedVoter = (frame: Frame, node: string) => stageOf(frame).voters.find((voter) => voter.node === node);

/** A cell for each batch that changes metadata. If only no-op records are stuck, there is one more for them. */
function cellsOf(frame: Frame, member: QuorumMemberView) {
  const { words } = frame;
  const labels = layersLabels(words);
  const cells = member.batches.map((batch) => {
    const { index, epoch, committed, diverges } = batch;
    let look: BoxLook = committed ? 'committed' : 'uncommitted';
    if (committed === null) look = 'dormant';
    if (diverges) look = 'diverging';
    return { index, epoch, look, lines: cellLines(words, batch), description: batchDescription(words, batch) };
  });
  const last = cells.at(-1);
  if (last?.look !== 'committed' || !describedVoter(frame, member.node)?.isStuck) return cells;
  const lines = [labels.emptyBatch, `× ${member.uncommitted}`];
  const description = labels.uncommitted({ count: member.uncommitted });
  return [...cells, { ...last, index: last.index + 1, look: 'uncommitted' as const, lines, description }];
}

/** All controllers use the same columns, so the copies of a batch line up vertically. */
function logShapes(frame: Frame, member: QuorumMemberView, log: Rect, layout: StageLayout): Shape[] {
  const { em, small, measure } = layout;
  const logs = (frame.board.quorum?.members ?? []).map((voter) => cellsOf(frame, voter));
  const allCells = logs.flat();
  const textWidth = widestOf(
    allCells.flatMap(({ lines }) => lines),
    layout,
  );
  const minStep = clamp(textWidth + 9, CELL.minWidth * small, CELL.maxWidth * small);
  const lastIndex = Math.max(0, ...allCells.map(({ index }) => index));
  // The board has only the newest batches.
  const mostBatches = Math.max(1, ...logs.map(({ length }) => length));
  const countIn = (width: number) => clamp(Math.floor(width / minStep), 1, Math.min(MAX_CELLS, mostBatches));
  const foldWidth = lastIndex < countIn(log.width) ? 0 : measure(foldLabel(lastIndex), small) + CELL.foldPadding * em;
  const count = countIn(log.width - foldWidth);
  const step = Math.min((log.width - foldWidth) / count, CELL.maxWidth * em);
  // As in a partition's log, the window advances by several cells at once, so that it seldom has to move.
  const stride = Math.max(1, count - 2);
  const windowStart = Math.max(0, Math.ceil((lastIndex + 1 - count) / stride) * stride);
  // A log that ends before the window keeps its last cell in the first column, so that it does not look empty.
  const cells = cellsOf(frame, member);
  const first = Math.min(windowStart, cells.at(-1)?.index ?? 0);
  const batches = cells
    .filter(({ index }) => index >= first)
    .map(({ index, epoch, look, lines, description }): Shape => {
      const rect = { ...log, x: log.x + foldWidth + (index - first) * step, width: step - 4 };
      const text = lines.map((line) => shorten(line, fitsIn(rect.width - 4, layout, true))).join('\n');
      const interaction = {
        tooltip: description,
        intent: { kind: 'select', entity: { kind: 'controller', node: member.node } },
      } as const;
      // A quorum's first epoch is 1, and gets the colour of a partition's epoch 0.
      return { ...chip('batch', rect, look, text, small), epoch: epoch - 1, interaction };
    });
  const omitted = cells.find(({ index }) => index >= first)?.index ?? 0;
  return omitted === 0 ? batches : [foldShape(omitted, { ...log, width: foldWidth - 3 }, layout), ...batches];
}

function voterShape(stage: PlacedStage, { rect: place, nodes, notes: speech }: PlacedCard): Shape {
  const { plan, layout } = stage;
  const { frame } = plan;
  const { words, board } = frame;
  const labels = layersLabels(words);
  const { em, small, lineHeight, measure, format, corridor } = layout;
  const quorum = board.quorum as QuorumView;
  const controller = board.controllers.find(({ node }) => nodes.includes(node)) as ControllerView;
  const member = quorum.members.find(({ node }) => nodes.includes(node)) as QuorumMemberView;
  const { node, state } = controller;
  const rect = { ...place, width: place.width - corridor };
  const isWide = format === 'wide';
  const padding = isWide ? PADDING.wide : PADDING.other;
  const inner = inflate(rect, -padding.x * em, -padding.y * em);
  const described = describedVoter(frame, node);
  const isWorking = described?.isWorking ?? false;
  const buttonWidth = plan.hasButtons && format !== 'narrow' ? HEAD_WIDTH.button * em : 0;

  // Beside the brokers the log is below the name and the notes, and otherwise to their right.
  const logHeight = Math.min(CELL.height * em, inner.height - (isWide ? lineHeight + 2 : 0));
  const headWidth = isWide ? inner.width - buttonWidth : HEAD_WIDTH[format] * em;
  const head = { ...inner, width: headWidth - GAP * em, height: isWide ? inner.height - logHeight - 2 : inner.height };
  const height = buttonHeight(em);
  const buttonArea = { x: right(inner) - buttonWidth, y: middle(rect).y - height / 2, width: buttonWidth, height };
  const logX = isWide ? inner.x : inner.x + headWidth;
  const logY = isWide ? bottom(inner) - logHeight : middle(inner).y - logHeight / 2;
  const log = { x: logX, y: logY, width: buttonArea.x - logX, height: logHeight };

  const [role = ''] = described ? worded(frame, described.role) : [];
  const epoch = boardLabels(words).epoch(member);
  const faults = described?.faults.flatMap((fault) => worded(frame, fault)) ?? [];
  const logEnd = labels.metadataLogEnd({ offset: controller.metadataOffset });
  const summary = [role, epoch, logEnd, ...faults].filter(Boolean).join(', ');
  const newest = cellsOf(frame, member).slice(-2);
  const description = [`${words.nodeName(node)}: ${summary}`, ...newest.map((cell) => cell.description)].join('. ');
  const attributes = { 'aria-description': description, 'aria-haspopup': frame.canAct && 'dialog' };
  const notes: Note[] = [
    {
      part: 'who',
      wordings: [words.nodeName(node)],
      look: state === 'down' ? 'faded' : 'strong',
      priority: PRIORITY.outcome + 2,
      ...selectable(frame, { kind: 'controller', node }, attributes),
    },
    { part: 'role', wordings: [role], look: described?.roleLook ?? 'quiet', priority: PRIORITY.outcome + 1 },
    ...notesOf([state !== 'down' && epoch]),
    ...notesOf(faults, { look: 'fault', priority: PRIORITY.important }),
    ...speech.map((note) => ({ ...note, priority: Math.max(note.priority ?? 0, PRIORITY.important) })),
    ...notesOf([logEnd], { priority: PRIORITY.aside, startsLine: true }),
  ];
  const texts = flow(notes, head, layout, { isCentred: !isWide }).shapes;
  const nameRect = { ...(texts[0]?.rect ?? head), width: measure(words.nodeName(node), small, true) };
  const children: Shape[] = [{ part: 'card', rect, look: state === 'down' ? 'downCard' : 'card', corners: 'card' }];
  if (state !== 'down' && (state === 'paused' || described?.roleLook === 'fault'))
    children.push({ part: 'out-of-sync', rect, look: 'outOfSyncRow', corners: 'card' });
  if (isWorking) children.push({ part: 'outline', rect, look: 'leader', corners: 'card' });
  if (captionHighlights(frame, node)) children.push(glow(nameRect, 3));
  const cells = logShapes(frame, member, log, layout);
  children.push(...texts, { part: 'layer', rect, children: cells, attributes: { 'aria-hidden': 'true' } });
  if (buttonWidth > 0) children.push(...commandButtons(words, controller.controls, node, buttonArea, layout));
  const data = { 'data-controller': node, 'data-state': state, 'data-role': member.role, 'data-active': isWorking };
  return { part: 'voter', key: node, rect, children, attributes: data };
}

/** Between two controllers, in the corridor to the right of their cards. */
function voterRoute(from: string, to: string | null, { cards, layout }: PlacedStage, inset: number): Route | undefined {
  const [one, other] = [from, to].map((node) => cards.find(({ isVoter, nodes }) => isVoter && nodes[0] === node)?.rect);
  if (!one || !other) return undefined;
  const at = (rect: Rect) => ({ x: right(rect) - inset, y: middle(rect).y });
  return routeVia(at(one), right(one) - IN_CORRIDOR.line * layout.corridor, at(other), CORNER_RADIUS * layout.em);
}

function headingShapes({ plan: { frame }, layout }: PlacedStage, quorum: QuorumView, first: Rect): Shape[] {
  const { words } = frame;
  const labels = layersLabels(words);
  const height = HEADING_LINE * layout.em;
  const isActive = quorum.state === 'active';
  const notes: Note[] = [
    { wordings: [labels.log], look: 'strong' },
    quorumState(words, quorum),
    ...(!isActive && frame.canAct ? [whyNote(stageLabels(words).why, { kind: 'quorum' }, labels.whyState)] : []),
  ];
  const y = (layout.format === 'wide' ? bottom(layout.heading) : first.y) - height;
  const line = { x: first.x + GAP * layout.em, y, width: first.width - layout.em, height };
  return flow(notes, line, layout, { isCentred: true }).shapes;
}

export const quorumExtension: Extension = {
  plan(plan) {
    const { frame } = plan;
    const { words, board } = frame;
    if (board.quorum === undefined || !isLayerDrawn(frame, 'controller')) return plan;
    const voters = board.quorum.members.map(
      ({ node }): Card => ({
        kind: 'controller',
        nodes: [node],
        title: words.nodeName(node),
        entity: null,
        notes: [],
        isVoter: true,
        isCentral: isQuorumStory(frame),
      }),
    );
    const afterProducers = plan.cards.findLastIndex(({ kind }) => kind === 'producer') + 1;
    const added = isAboutQuorum(frame) ? voters : [sharedCard(words, board, board.quorum)];
    return { ...plan, cards: plan.cards.toSpliced(afterProducers, 0, ...added) };
  },

  /** A combined node's broker names its controller. */
  notes({ broker, isMain }, { frame }) {
    const member = frame.board.quorum?.members.find((candidate) => candidate.broker === broker.id);
    return isMain && member
      ? [{ wordings: layersLabels(frame.words).sameNode({ node: member.node }), look: 'plain' }]
      : [];
  },

  route: (requester, responder, stage) =>
    voterRoute(requester, responder, stage, IN_CORRIDOR.ends * stage.layout.corridor),

  draw(stage) {
    const { plan, layout, cards } = stage;
    const { board } = plan.frame;
    const voters = cards.filter(({ isVoter }) => isVoter);
    if (board.quorum === undefined || voters[0] === undefined) return { above: [] };
    const paths = board.quorum.members.flatMap(({ node, follows }): Path[] => {
      const line = voterRoute(node, follows, stage, layout.corridor - 3);
      if (line === undefined || follows === null) return [];
      const look = board.controllers.some((peer) => peer.node === follows && peer.active) ? 'wire' : 'restingWire';
      const interaction = { entity: { kind: 'connection', from: node, to: follows } } as const;
      const [stroke, ...rest] = arrowPaths(line, look, layout.em, linkState(board.links, node, follows), 0.15);
      return stroke ? [{ ...stroke, look: 'target', interaction }, stroke, ...rest] : [];
    });
    // A bar joins the two cards of a combined node.
    const behind = board.quorum.members.flatMap(({ broker }, index): Shape[] => {
      const row = layout.rows[plan.brokers.findIndex(({ id }) => id === broker)];
      const card = voters[index]?.rect;
      if (!row || card?.y !== row.y) return [];
      const rect = inflate({ ...row, width: right(card) - layout.corridor - row.x }, 3);
      return [{ part: 'node', rect, look: 'rack', corners: 'card' }];
    });
    const children = [
      ...headingShapes(stage, board.quorum, voters[0].rect),
      ...voters.map((card) => voterShape(stage, card)),
    ];
    const attributes = { role: 'group', 'aria-label': layersLabels(plan.frame.words).controllers };
    return { behind, above: [{ ...layer(layout, children, attributes), part: 'quorum' }, lineLayer(layout, paths)] };
  },
};
