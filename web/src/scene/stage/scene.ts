// Builds the scene: everything on the stage with its position, as plain data. Brokers are rows, partitions are columns,
// and offsets run to the right. A card is the box of a broker's row, and a panel the box of one replica's log in it. A
// partition without space for logs gets a slim column of tiles: small boxes that each summarise a replica. The caption
// is the text that explains the picture. `wordings` are alternative texts, longest first. `em` is the font size in px.

import { captionStop } from '../../engine/timeline';
import type { BrokerView, Control, PartitionView } from '../../engine/view';
import { MAX_STAGE_BROKERS } from '../../model/subjects/picture';
import { shortPartitionName } from '../../text/board';
import { boardWords } from '../../text/labels/board';
import { stageWords as text } from '../../text/labels/stage';
import { formatDuration, nodeName } from '../../text/phrases';
import { roundedMicros } from '../../text/quantity';
import type { Frame } from '../frame';
import type { Rect } from '../geometry';
import { brokerStateLabel } from '../replica';
import { fillLines } from '../text_width';
import { type TileScene, tileOf } from '../tile';
import { type ArrowScene, arrowsOf, boxesAroundArrow } from './arrows';
import type { BaseScene } from './base_scene';
import { type ClientsContext, type ClientsScene, clientsScene } from './clients';
import { gridOf } from './grid';
import { labelWidth, type RowPlace, type StageContents, type StageLayout, smallFontSize } from './layout';
import { type MessageScene, messageScenes } from './messages';
import { type PanelScene, panelScene } from './replica';
import { allPartitions, brokersOnStage, partitionsOnStage, partitionViews } from './selection';
import { captionMentions, isCaptionAbout, isHighlighted } from './subjects';
import { timerBoxes, type WaitScene, waitsOf } from './waits';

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
  /** The row lacks the height for a line between the name and the button, so only screen readers get `stateLabel`. */
  hidesState: boolean;
  /** The broker's buttons; empty where the user may only watch. */
  controls: readonly Control[];
  isHighlighted: boolean;
  /** One for each column; null where the broker has no replica of that partition. */
  replicas: (PanelScene | null)[];
  /** The replicas in the slim columns. The lines are the partition's name, the role's symbol and the log end offset. */
  tiles: { tile: TileScene; rect: Rect; lines: string[] }[];
}

export interface StageScene extends BaseScene {
  headings: HeadingScene[];
  /** How many partitions do not fit, and the one that the "+" button shows next. */
  hiddenPartitions: { count: number; next: string } | null;
  rows: RowScene[];
  arrows: ArrowScene[];
  /** The boxes around the arrows, which texts keep clear of. */
  arrowBoxes: Rect[];
  messages: MessageScene[];
  /** Timers and waiting requests, which are drawn as countdown rings. */
  waits: WaitScene[];
  /** A label such as "30 s later": the simulated time since the previous caption. */
  elapsed: { rect: Rect; label: string } | null;
  /** What the caption highlights in every row or column, such as all fetch arrows. */
  highlightedSubjects: string[];
}

/**
 * A broker's header has its name, a text about its state, and a button (see rows.css). Heights are multiples of
 * `smallFontSize`.
 */
const MIN_BUTTON_PX = 44;
const BUTTON_HEIGHT = 2.9;
const STATE_LINE_HEIGHT = 1.3;
const MAX_STATE_LINES = 3;
/** In em: the space in the header that the name and the padding take from the state's text. */
const HEADER_USED = { width: 1.8, height: 1.9 };
const NARROW_HEADER_USED = { width: 0.4, height: 1.6 };
const ONE_LINE_PADDING = 2;
const ONE_LINE_NAME_OR_BUTTON = 7;
const MIN_HEIGHT_OF_NAME_AND_STATE = 2.5;
/** In em: the width in a partition's heading that is not for text. */
const HEADING_PADDING = 2;
const HEADING_PADDING_WITH_BUTTON = 5.5;
/** Shorter times between two captions are not mentioned. */
const MIN_ELAPSED_MICROS = 400_000;

/**
 * What the layout has to make space for. In a cluster with more brokers than rows, the stage shows a single partition.
 */
export function contentsOf(frame: Frame): StageContents {
  const { board, canAct, isFreePlay, internals: showsInternals } = frame;
  const partitionCount = board.brokers.length > MAX_STAGE_BROKERS ? 1 : partitionsOnStage(frame).length;
  const brokerCount = brokersOnStage(frame).length;
  const hasConsumers = board.consumers.length > 0;
  return { brokerCount, partitionCount, hasConsumers, canAct, isFreePlay, showsInternals };
}

export const stageScene = (frame: Frame, layout: StageLayout): StageScene => composeStage(frame, layout, clientsScene);

/** Like `stageScene`, for callers that place the clients themselves. */
export function composeStage<T extends ClientsScene>(
  frame: Frame,
  layout: StageLayout,
  placeClients: (context: ClientsContext) => T,
) {
  const partitionNames = partitionsOnStage(frame, layout.headings.length);
  const partitions = partitionViews(frame, partitionNames);
  const remainingPartitions = partitionsOnStage(frame).filter((name) => !partitionNames.includes(name));
  const tilePartitions = partitionViews(frame, remainingPartitions.slice(0, layout.rows[0]?.slimColumns.length ?? 0));
  const rows = brokersOnStage(frame).map((broker, row): RowScene => {
    const place = layout.rows[row] as RowPlace;
    const replicaOf = ({ replicas }: PartitionView) => replicas.find((replica) => replica.broker === broker.id);
    const replicas = partitions.map((partition, column) => {
      const replica = replicaOf(partition);
      const rect = place.panels[column] as Rect;
      if (replica === undefined) return null;
      const grid = gridOf(partition, rect, layout, frame.focus);
      return panelScene({ frame, em: layout.em, partition, replica, broker, row, rect, grid });
    });
    const tiles = tilePartitions.flatMap((partition, column) => {
      const replica = replicaOf(partition);
      if (replica === undefined) return [];
      const otherTopic = partition.topic === partitions[0]?.topic ? null : partition.topic;
      const tile = tileOf(partition, replica);
      const name = shortPartitionName(otherTopic, partition.partition);
      const lines = [name, tile.role === 'follower' ? '' : tile.symbol, `${tile.logEndOffset}`];
      return { tile, rect: place.slimColumns[column] as Rect, lines };
    });
    return { ...place, ...brokerHeader(frame, broker, place.header, layout), broker, replicas, tiles };
  });
  const panels = rows.flatMap(({ replicas }) => replicas.filter((panel) => panel !== null));
  const cards = new Map(rows.map(({ broker, card }) => [broker.node, card]));
  const base = { ...placeClients({ frame, layout, cards, partitionNames }), frame, layout, panels, cards };
  const arrows = arrowsOf(base);
  const arrowBoxes = arrows.flatMap((arrow) => boxesAroundArrow(arrow, layout.em));
  const waits = waitsOf(base, arrowBoxes);
  const buttonBoxes = arrows.flatMap((arrow) => arrow.controlsRect ?? []);
  const obstacles = [...arrowBoxes, ...timerBoxes(waits, layout.em), ...buttonBoxes];
  for (const panel of panels) panel.obstacles = [...panel.obstacles, ...obstacles];
  const all = allPartitions(frame);
  const next = all[(all.indexOf(partitionNames.at(-1) ?? '') + 1) % all.length];
  const hiddenCount = all.length - partitionNames.length - tilePartitions.length;
  return {
    ...base,
    headings: partitions.map((partition, column) => headingOf(base, partition, column, hiddenCount)),
    hiddenPartitions: next === undefined || hiddenCount === 0 ? null : { count: hiddenCount, next },
    rows,
    arrows,
    arrowBoxes,
    messages: messageScenes(base, arrows),
    waits,
    elapsed: elapsedOf(frame, layout),
    highlightedSubjects: (['fetches', 'high-watermark', 'isr'] as const).filter((name) => isCaptionAbout(frame, name)),
  };
}

/** The label of the time since the previous caption. Only a wide stage has space for it, above the producers. */
function elapsedOf({ timeline, caption, board }: Frame, { shape, body, em }: StageLayout): StageScene['elapsed'] {
  // Playback pauses once for each caption. `captionStop` gives the position and time of that pause.
  const pauses = timeline.captions.map((entry) => ({ ...captionStop(entry), headline: entry.headline }));
  const index = pauses.findIndex((pause) => pause.position === board.position && pause.headline === caption?.headline);
  if (shape !== 'wide' || index < 1) return null;
  const micros = (pauses[index]?.time ?? 0) - (pauses[index - 1]?.time ?? 0);
  const rect = { x: 0, y: 0, width: body.x - em, height: 2 * em };
  return micros < MIN_ELAPSED_MICROS ? null : { rect, label: text.later({ micros: roundedMicros(micros) }) };
}

/** A partition's heading has its name and a label such as "ISR: brokers 1, 2 · too few". */
function headingOf({ frame, layout }: BaseScene, partition: PartitionView, column: number, hiddenCount: number) {
  const rect = layout.headings[column] as Rect;
  const { em } = layout;
  const { leader, isr, underMinIsr, effectiveMinInsyncReplicas: minIsr } = partition;
  const isWarning = leader === null || underMinIsr;
  const requirement = captionMentions(frame, 'min.insync.replicas') ? text.needs({ needed: minIsr }) : '';
  // The label has a long, a medium and a short form, each with its own remark. An empty ISR always gets the medium one.
  const [long, medium, short] = text.isr({ ids: isr.toSorted((a, b) => a - b) });
  const remarks = underMinIsr ? text.tooFew({ needed: minIsr }) : [requirement, requirement, ''];
  const wordings = [long, medium, short].map((members, index) => {
    const remark = leader === null ? boardWords.noLeader : remarks[index];
    return [isr.length === 0 ? medium : members, remark].filter(Boolean).join(' · ');
  });
  const padding = (hiddenCount > 0 ? HEADING_PADDING_WITH_BUTTON : HEADING_PADDING) * em;
  const freeWidth = rect.width - padding - labelWidth(partition.name, em, { mono: true });
  // If no wording fits beside the partition's name, the label is omitted. A warning stays, and the name is shortened
  // instead.
  const isrLabel = wordings.find((label) => labelWidth(label, em) < freeWidth) ?? (isWarning ? wordings.at(-1) : '');
  // To keep the first screen of free play simple, a healthy ISR is listed only after the user's first act (one that is
  // `byHand`).
  const isFirstScreen = frame.isFreePlay && !isWarning && !frame.timeline.acts.some(({ byHand }) => byHand);
  return { partition, rect, isrLabel: isFirstScreen ? '' : (isrLabel ?? ''), isWarning };
}

/** The text of a row in a cluster without topics. A broker that is down may still have the logs of a deleted one. */
export const noTopicLabel = ({ state, ended }: BrokerView): string =>
  state === 'down' && ended !== 'disk-lost' ? text.filesStay : text.noTopic;

/**
 * The text and the button in a broker's header. `canAct` is false where the user may only watch, so there is no button.
 */
function brokerHeader(frame: Frame, broker: BrokerView, rect: Rect, layout: StageLayout) {
  const { board, isFreePlay, canAct } = frame;
  const ownLinks = board.links.filter(({ from, to }) => [from, to].includes(broker.node));
  // The text names the broker's faulty links to clients and controllers: cut, slow, or held (their messages wait for
  // release). Links between brokers (`b1`, `b2`) are left to the fetch arrows, and network splits have a heading of
  // their own.
  const faults = (['cut', 'held', 'slow'] as const).flatMap((state) => {
    const links = ownLinks.filter((link) => link.state === state && !link.split);
    const peers = [...new Set(links.flatMap(({ from, to }) => [from, to]))].filter((node) => !/^b\d+$/.test(node));
    const isOneWay = state === 'cut' && links.every(({ from }) => from === broker.node);
    const words = text.links({ peers: peers.map(nodeName) })[isOneWay ? 'cutOneWay' : state];
    return peers.length === 0 || (isFreePlay && state === 'slow') ? [] : { state, words };
  });
  const withState = (labels: string[]) => [brokerStateLabel(broker), ...labels].filter(Boolean).join(', ');
  const long = withState(faults.map(({ words }) => words));
  const brief = withState(faults.map(({ state }) => text.linksBriefly[state]));
  // The longest wording adds the delay of a slow link, if all the broker's faulty links have that same delay.
  const [delay, ...otherDelays] = new Set(ownLinks.map((link) => link.delay));
  const hasOneDelay = delay !== undefined && otherDelays.length === 0 && faults.at(-1)?.state === 'slow';
  const longest = hasOneDelay ? `${long} (+${formatDuration(delay)})` : long;
  // `ended` is how the process of a down broker ended, such as by a crash. The last wording is shown even if it does
  // not fit.
  const downWordings = broker.ended ? [text.downBy[broker.ended], text.down] : [text.down];
  const wordings = broker.state === 'down' ? downWordings : [longest, long, brief, withState([]) || brief];
  const minHeightForState = MIN_BUTTON_PX + MIN_HEIGHT_OF_NAME_AND_STATE * layout.em;
  return {
    stateLabel: wordings.find((label) => fitsInHeader(label, rect, canAct, layout)) ?? wordings.at(-1) ?? '',
    hidesState: layout.shape === 'narrow' && canAct && rect.height < minHeightForState,
    controls: canAct ? broker.controls : [],
    isHighlighted: isHighlighted(frame, broker.node),
  };
}

/** Whether the text about a broker's state fits between its name and its button. */
function fitsInHeader(label: string, { width, height }: Rect, hasButton: boolean, layout: StageLayout): boolean {
  const { shape, isCompact, em } = layout;
  const smallEm = smallFontSize(layout.em);
  const isOneLine = isCompact || (shape === 'narrow' && !hasButton);
  const usedInLine = isCompact && !hasButton ? ONE_LINE_PADDING : ONE_LINE_NAME_OR_BUTTON;
  if (isOneLine) return labelWidth(label, em) < width - usedInLine * em;
  const used = shape === 'narrow' ? NARROW_HEADER_USED : HEADER_USED;
  const buttonHeight = hasButton ? Math.max(MIN_BUTTON_PX, BUTTON_HEIGHT * smallEm) : 0;
  const freeHeight = height - used.height * em - buttonHeight;
  // A line may break after a space or a Chinese character.
  const lines = fillLines(label.split(/(?<=[ \u2e80-\uffef])/), width - used.width * em, smallEm);
  return lines.length <= Math.min(MAX_STATE_LINES, Math.floor(freeHeight / (STATE_LINE_HEIGHT * smallEm)));
}
