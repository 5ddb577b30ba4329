// Builds the scene: everything on the stage with its position, as plain data. Brokers are rows, partitions are columns, and
// offsets run to the right. A panel is the box of one replica's log. A partition without room for panels is folded into a slim
// column of tiles. `em` is the font size in px. A sign is a kind of element that a caption is about, such as the ISR.

import { captionStop } from '../../engine/timeline';
import type { BrokerView, PartitionView, ProcessState } from '../../engine/view';
import { MAX_STAGE_BROKERS } from '../../model/picture';
import { boardText } from '../../text/board';
import { formatDuration, nodeName } from '../../text/quantity';
import { stageText as text } from '../../text/stage';
import type { Frame } from '../frame';
import type { Rect } from '../geometry';
import { brokerStateLabel } from '../replica';
import { fillLines } from '../text_width';
import { type TileScene, tileOf } from '../tile';
import { type ArrowScene, arrowsOf, withRoleClearOfArrows } from './arrows';
import type { BaseScene } from './base_scene';
import { type ClientsScene, clientsScene, type Surroundings } from './clients';
import { gridOf } from './grid';
import { labelWidth, type RowPlace, type StageContents, type StageLayout, smallFontSize } from './layout';
import { type MessageScene, messageScenes } from './messages';
import { type PanelScene, panelScene } from './replica';
import { allPartitions, brokersOnStage, partitionsOnStage, partitionViews } from './selection';
import { hasSign, isHighlighted, namesSetting } from './subjects';
import { type WaitScene, waitsOf } from './waits';

export interface HeadingScene {
  partition: PartitionView;
  rect: Rect;
  isrLabel: string;
  isWarning: boolean;
}

export interface RowScene extends RowPlace {
  broker: BrokerView;
  /** The broker's abnormal conditions; empty if it is healthy. */
  stateLabel: string;
  /** The row is too low for a line between the name and the button, so only screen readers get `stateLabel`. */
  hidesState: boolean;
  /** The action on the broker's button; null if there is no button. */
  verb: keyof typeof text.verbs | null;
  isHighlighted: boolean;
  /** One for each column; null where the broker has no replica of that partition. */
  replicas: (PanelScene | null)[];
  /** The replicas of folded partitions. The lines are the partition's name, the role's symbol and the log end offset. */
  tiles: { tile: TileScene; rect: Rect; lines: string[] }[];
}

export interface StageScene extends BaseScene {
  headings: HeadingScene[];
  /** How many partitions do not fit, and the one that the "+" button shows next. */
  hiddenPartitions: { count: number; next: string } | null;
  rows: RowScene[];
  arrows: ArrowScene[];
  messages: MessageScene[];
  waits: WaitScene[];
  /** A label with the model time between the stops of the previous caption and this one. */
  elapsed: { rect: Rect; label: string } | null;
  /** The kinds of element that the caption highlights across the whole stage. */
  highlightedSigns: string[];
}

const MIN_BUTTON_PX = 44;
const MAX_STATE_LINES = 3;
/** Shorter times between two captions are not mentioned. */
const MIN_ELAPSED_MICROS = 400_000;

export function contentsOf(frame: Frame): StageContents {
  const { board, canAct, isFreePlay, internals: hasBands } = frame;
  const partitionCount = board.brokers.length > MAX_STAGE_BROKERS ? 1 : partitionsOnStage(frame).length;
  const hasConsumers = board.consumers.length > 0;
  return { brokerCount: brokersOnStage(frame).length, partitionCount, hasConsumers, canAct, isFreePlay, hasBands };
}

export const stageScene = (frame: Frame, layout: StageLayout): StageScene => composeStage(frame, layout, clientsScene);

/** Like `stageScene`, for callers that place the clients themselves. */
export function composeStage<T extends ClientsScene>(
  frame: Frame,
  layout: StageLayout,
  placeClients: (around: Surroundings) => T,
) {
  const partitionNames = partitionsOnStage(frame, layout.headings.length);
  const partitions = partitionViews(frame, partitionNames);
  const namesWithoutLog = partitionsOnStage(frame).filter((name) => !partitionNames.includes(name));
  const folded = partitionViews(frame, namesWithoutLog.slice(0, layout.rows[0]?.folded.length ?? 0));
  const rows = brokersOnStage(frame).map((broker, row): RowScene => {
    const place = layout.rows[row] as RowPlace;
    const replicaOf = ({ replicas }: PartitionView) => replicas.find((replica) => replica.broker === broker.id);
    const replicas = partitions.map((partition, column) => {
      const [replica, rect] = [replicaOf(partition), place.panels[column] as Rect];
      if (replica === undefined) return null;
      const grid = gridOf(partition, rect, layout, frame.focus);
      return panelScene({ frame, em: layout.em, partition, replica, broker, row, rect, grid });
    });
    const tiles = folded.flatMap((partition, column) => {
      const replica = replicaOf(partition);
      if (replica === undefined) return [];
      const otherTopic = partition.topic === partitions[0]?.topic ? null : partition.topic;
      const tile = tileOf(partition, replica);
      const name = boardText.shortPartitionName(otherTopic, partition.partition);
      const lines = [name, tile.role === 'follower' ? '' : tile.symbol, `${tile.logEndOffset}`];
      return { tile, rect: place.folded[column] as Rect, lines };
    });
    return { ...place, ...brokerHeader(frame, broker, place.name, layout), broker, replicas, tiles };
  });
  const panels = rows.flatMap(({ replicas }) => replicas.filter((panel) => panel !== null));
  const cards = new Map(rows.map(({ broker, card }) => [broker.node, card]));
  const base = { ...placeClients({ frame, layout, cards, partitionNames }), frame, layout, panels, cards };
  const [arrows, waits] = [arrowsOf(base), waitsOf(base)];
  // Free play's buttons, and a timer at the top of a panel, were placed beside the role, so it must stay there.
  const isRoleFixed = ({ rect, em }: PanelScene) =>
    frame.isFreePlay || waits.some(({ kind, y }) => kind === 'timer' && y === rect.y + em);
  const placeRole = (panel: PanelScene | null) =>
    panel === null || isRoleFixed(panel) ? panel : withRoleClearOfArrows(panel, arrows);
  const all = allPartitions(frame);
  const next = all[(all.indexOf(partitionNames.at(-1) ?? '') + 1) % all.length];
  const hiddenCount = all.length - partitionNames.length - folded.length;
  return {
    ...base,
    headings: partitions.map((partition, column) => headingOf(base, partition, column, hiddenCount)),
    hiddenPartitions: next === undefined || hiddenCount === 0 ? null : { count: hiddenCount, next },
    rows: rows.map((row) => ({ ...row, replicas: row.replicas.map(placeRole) })),
    arrows,
    messages: messageScenes(base, arrows),
    waits,
    elapsed: elapsedOf(frame, layout),
    highlightedSigns: (['fetches', 'high-watermark', 'isr'] as const).filter((sign) => hasSign(frame, sign)),
  };
}

/** The label of the time since the previous caption. Only a wide stage has room for it, above the producers. */
function elapsedOf({ timeline, caption, board }: Frame, { shape, body, em }: StageLayout): StageScene['elapsed'] {
  const stops = timeline.captions.map((entry) => ({ ...captionStop(entry), headline: entry.headline }));
  const index = stops.findIndex(
    ({ position, headline }) => position === board.position && headline === caption?.headline,
  );
  if (shape !== 'wide' || index < 1) return null;
  const micros = (stops[index]?.time ?? 0) - (stops[index - 1]?.time ?? 0);
  const rect = { x: 0, y: 0, width: body.x - em, height: 2 * em };
  return micros < MIN_ELAPSED_MICROS ? null : { rect, label: text.later(micros) };
}

function headingOf({ frame, layout }: BaseScene, partition: PartitionView, column: number, hiddenCount: number) {
  const rect = layout.headings[column] as Rect;
  const { em } = layout;
  const { leader, isr, underMinIsr, effectiveMinInsyncReplicas: needed } = partition;
  const isWarning = leader === null || underMinIsr;
  const requirement = namesSetting(frame, 'min.insync.replicas') ? [text.needs(needed), text.needs(needed)] : [];
  const remarks = underMinIsr ? text.tooFew(needed) : requirement;
  // The wordings of the ISR and the remarks both run from the longest to the shortest, and are paired by index.
  const wordings = text.isr(isr.toSorted((a, b) => a - b)).map((members, index, [, wordingIfEmpty]) => {
    const remark = leader === null ? boardText.noLeader : remarks[index];
    return [isr.length === 0 ? wordingIfEmpty : members, remark].filter(Boolean).join(' · ');
  });
  const paddingAndButton = (hiddenCount > 0 ? 5.5 : 2) * em;
  const freeWidth = rect.width - paddingAndButton - labelWidth(partition.name, em, { mono: true });
  // If no wording fits beside the partition's name, the label is omitted. A warning stays, and the name is shortened instead.
  const isrLabel = wordings.find((label) => labelWidth(label, em) < freeWidth) ?? (isWarning ? wordings.at(-1) : '');
  // The first screen of free play stays calm: the ISR is listed once the user has acted.
  const isFirstScreen = frame.isFreePlay && !isWarning && !frame.timeline.acts.some(({ byHand }) => byHand);
  return { partition, rect, isrLabel: isFirstScreen ? '' : (isrLabel ?? ''), isWarning };
}

export function verbFor(state: ProcessState): RowScene['verb'] {
  if (state === 'down') return 'start';
  return state === 'paused' ? 'resume' : 'crash';
}

/** The text and the button below a broker's name, which has the rectangle `place`. */
function brokerHeader(frame: Frame, broker: BrokerView, place: Rect, layout: StageLayout) {
  const { board, isFreePlay, canAct } = frame;
  // Fetch arrows show the faults between brokers. This text describes the faults to other processes, except for network splits.
  const faults = (['cut', 'held', 'slow'] as const).flatMap((state) => {
    const links = board.links.filter((link) => link.state === state && !link.split);
    const ends = links.flatMap(({ from, to }) => ([from, to].includes(broker.node) ? [from, to] : []));
    const peers = [...new Set(ends)].filter((node) => !/^b\d+$/.test(node));
    return peers.length === 0 || (isFreePlay && state === 'slow') ? [] : { state, peers };
  });
  const withState = (labels: string[]) => [brokerStateLabel(broker), ...labels].filter(Boolean).join(', ');
  const long = withState(faults.map(({ state, peers }) => `${text.links[state]} ${peers.map(nodeName).join(', ')}`));
  const brief = withState(faults.map(({ state }) => text.linksBriefly[state]));
  // A broker's only fault is shown with its delay, if it is a slow link.
  const ownLinks = board.links.filter(({ from, to }) => [from, to].includes(broker.node));
  const [delay, ...otherDelays] = new Set(ownLinks.map((link) => link.delay));
  const hasOneDelay = delay !== undefined && otherDelays.length === 0 && faults.at(-1)?.state === 'slow';
  const longest = hasOneDelay ? `${long} (+${formatDuration(delay)})` : long;
  // From the longest to the shortest. The last is shown even if it does not fit.
  const wordings =
    broker.state === 'down'
      ? [text.downBy[broker.ended ?? 'halted'], text.down]
      : [longest, long, brief, withState([]) || brief];
  return {
    stateLabel: wordings.find((label) => fitsBelowName(label, place, canAct, layout)) ?? wordings.at(-1) ?? '',
    hidesState: layout.shape === 'narrow' && canAct && place.height < MIN_BUTTON_PX + 2.5 * layout.em,
    verb: canAct ? verbFor(broker.state) : null,
    isHighlighted: isHighlighted(frame, broker.node),
  };
}

/** Whether a text fits between a broker's name and its button. The sizes match rows.css. */
function fitsBelowName(label: string, { width, height }: Rect, hasButton: boolean, layout: StageLayout): boolean {
  const { shape, hasLowRows, em } = layout;
  const smallEm = smallFontSize(layout.em);
  const isOneLine = hasLowRows || (shape === 'narrow' && !hasButton);
  if (isOneLine) return labelWidth(label, em) < width - (hasLowRows && !hasButton ? 2 : 7) * em;
  const [paddingX, paddingY] = shape === 'narrow' ? [0.4 * em, 1.6 * em] : [1.8 * em, 1.9 * em];
  const freeHeight = height - paddingY - (hasButton ? Math.max(MIN_BUTTON_PX, 2.9 * smallEm) : 0);
  // A line may break after a space or a Chinese character.
  const lines = fillLines(label.split(/(?<=[ \u2e80-\uffef])/), width - paddingX, smallEm);
  return lines.length <= Math.min(MAX_STATE_LINES, Math.floor(freeHeight / (1.3 * smallEm)));
}
