// Builds the scene: everything on the stage with its position, as plain data. Brokers are rows, partitions are columns, and
// offsets run to the right. A panel is the box of one replica's log. A partition without room for panels is folded into a slim
// column of tiles.

import type { BrokerView, PartitionView, ProcessState } from '../../engine/view';
import { boardText } from '../../text/board';
import { nodeName } from '../../text/quantity';
import { stageText as text } from '../../text/stage';
import type { Frame } from '../frame';
import type { Rect } from '../geometry';
import { brokerState } from '../replica';
import { fillLines, textWidth } from '../text_width';
import { type ArrowScene, arrowsOf } from './arrows';
import { type ClientsScene, clientsScene } from './clients';
import { type FoldedScene, foldedIn } from './folded';
import { gridOf } from './grid';
import { type RowPlace, type StageContents, type StageLayout, smallText } from './layout';
import { type MessageScene, messageScenes } from './messages';
import { type PanelScene, panelScene } from './replica';
import { allPartitions, brokersOnStage, foldedPartitions, partitionsOnStage, viewsOf } from './selection';
import { hasSign, isHighlighted } from './subjects';
import { type WaitScene, waitsOf } from './waits';

const MIN_BUTTON_PX = 44;

export interface HeadingScene {
  partition: PartitionView;
  rect: Rect;
  facts: string;
  warns: boolean;
}

export interface RowScene extends RowPlace {
  broker: BrokerView;
  /** The broker's abnormal conditions; empty if it is healthy. */
  state: string;
  /** The row is too low for a line between the name and the button, so only screen readers get `state`. */
  hidesState: boolean;
  /** The action on the broker's button; null if there is no button. */
  verb: keyof typeof text.verbs | null;
  highlighted: boolean;
  /** One for each column; null where the broker has no replica of that partition. */
  replicas: (PanelScene | null)[];
  tiles: FoldedScene[];
}

export interface StageScene extends ClientsScene {
  layout: StageLayout;
  headings: HeadingScene[];
  /** How many partitions do not fit, and the one that the "+" button shows next. */
  more: { count: number; next: string } | null;
  rows: RowScene[];
  arrows: ArrowScene[];
  messages: MessageScene[];
  waits: WaitScene[];
  /** The kinds of element that the caption highlights across the whole stage. */
  highlighted: string[];
}

export function contentsOf(frame: Frame): StageContents {
  const { brokers, partitions } = brokersOnStage(frame);
  return {
    brokers: brokers.length,
    partitions,
    hasConsumers: frame.board.consumers.length > 0,
    canAct: frame.canAct,
    live: frame.live,
    hasBands: frame.internals,
  };
}

export const stageScene = (frame: Frame, layout: StageLayout): StageScene => composeStage(frame, layout, clientsScene);

type PlaceClients<Clients> = (...args: Parameters<typeof clientsScene>) => Clients;

/** Like `stageScene`, for callers that place the clients themselves. */
export function composeStage<Clients extends ClientsScene>(
  frame: Frame,
  layout: StageLayout,
  placeClients: PlaceClients<Clients>,
) {
  const names = partitionsOnStage(frame, layout.headings.length);
  const partitions = viewsOf(frame, names);
  const folded = viewsOf(frame, foldedPartitions(frame, names, layout.rows[0]?.folded.length ?? 0));
  const rows = brokersOnStage(frame).brokers.map((broker, row): RowScene => {
    const place = layout.rows[row] as RowPlace;
    const replicas = partitions.map((partition, column) => {
      const replica = partition.replicas.find((one) => one.broker === broker.id);
      const panel = place.panels[column] as Rect;
      if (replica === undefined) return null;
      const grid = gridOf(partition, panel, layout, frame.focus);
      return panelScene({ frame, em: layout.em, partition, replica, broker, row, panel, grid });
    });
    const tiles = foldedIn(broker, folded, place.folded, partitions[0]?.topic);
    return { ...place, ...brokerWords(frame, broker, place.name, layout), broker, replicas, tiles };
  });
  const panels = rows.flatMap(({ replicas }) => replicas.filter((panel) => panel !== null));
  const cards = new Map(rows.map(({ broker, card }) => [broker.node, card]));
  const clients = placeClients(frame, layout, cards, names);
  const scene = { frame, layout, panels, clients, cards };
  const arrows = arrowsOf(scene);
  const all = allPartitions(frame);
  const next = all[(all.indexOf(names.at(-1) ?? '') + 1) % all.length];
  const hidden = all.length - names.length - folded.length;
  const more = next === undefined || hidden === 0 ? null : { count: hidden, next };
  return {
    ...clients,
    layout,
    headings: partitions.map((partition, column) => headingOf(frame, partition, layout, column, more !== null)),
    more,
    rows,
    arrows,
    messages: messageScenes(scene, arrows),
    waits: waitsOf(scene),
    highlighted: (['fetches', 'high-watermark', 'isr'] as const).filter((sign) => hasSign(frame, sign)),
  };
}

function headingOf(frame: Frame, partition: PartitionView, layout: StageLayout, column: number, hasMore: boolean) {
  const [rect, { em }] = [layout.headings[column] as Rect, layout];
  const members = partition.isr.toSorted((a, b) => a - b);
  const { leader, underMinIsr, effectiveMinInsyncReplicas: needed } = partition;
  const wordings = text.isr(members).map((words, index) => {
    const warning = leader === null ? boardText.noLeader : underMinIsr && text.tooFew(needed)[index];
    return [members.length === 0 ? text.isr([])[1] : words, warning].filter(Boolean).join(' · ');
  });
  const available = rect.width - (hasMore ? 5.5 : 2) * em - textWidth(partition.name, smallText(em), { mono: true });
  const warns = leader === null || underMinIsr;
  // If no wording fits beside the partition's name, the facts are dropped, unless they warn: then the name is shortened.
  const facts =
    wordings.find((words) => textWidth(words, smallText(em)) < available) ?? (warns ? wordings.at(-1) : '') ?? '';
  // The first screen of free play stays calm: the ISR is listed once the user has acted.
  const isFirstScreen = frame.live && !warns && !frame.timeline.acts.some(({ byHand }) => byHand);
  return { partition, rect, facts: isFirstScreen ? '' : facts, warns };
}

export const verbFor = (state: ProcessState): RowScene['verb'] =>
  state === 'down' ? 'start' : state === 'paused' ? 'resume' : 'crash';

/** The text and the button below a broker's name. */
function brokerWords(frame: Frame, broker: BrokerView, place: Rect, layout: StageLayout) {
  const { board, live, canAct } = frame;
  // Fetch arrows show the state of connections between brokers. Faults on other connections are described in text.
  const links = (['cut', 'held', 'slow'] as const).flatMap((state) => {
    const ends = board.links
      .filter((link) => link.state === state && !link.split)
      .flatMap(({ from, to }) => (from === broker.node ? to : to === broker.node ? from : []));
    const others = [...new Set(ends)].filter((node) => !/^b\d+$/.test(node));
    return others.length === 0 || (live && state === 'slow') ? [] : { state, others };
  });
  // From the longest to the shortest: faults with the other ends' names, faults alone, and only the broker's state.
  const wordings = [
    links.map(({ state, others }) => `${text.links[state]} ${others.map(nodeName).join(', ')}`),
    links.map(({ state }) => text.linksBriefly[state]),
    [],
  ].map((words) => [brokerState(broker), ...words].filter(Boolean).join(', '));
  const [, withBriefFaults, stateOnly] = wordings;
  const state = wordings.find((words) => words !== '' && fitsBelowName(words, place, canAct, layout));
  return {
    state: broker.state === 'down' ? text.down : (state ?? (stateOnly || withBriefFaults || '')),
    hidesState: layout.shape === 'narrow' && canAct && place.height < MIN_BUTTON_PX + 2.5 * layout.em,
    verb: canAct ? verbFor(broker.state) : null,
    highlighted: isHighlighted(frame, broker.node),
  };
}

/** Whether a text fits between a broker's name and its button. The sizes match rows.css. */
function fitsBelowName(words: string, { width, height }: Rect, hasButton: boolean, { shape, flat, em }: StageLayout) {
  const size = smallText(em);
  if (flat || (shape === 'narrow' && !hasButton))
    return textWidth(words, size) < width - (flat && !hasButton ? 2 : 7) * em;
  const [paddingX, paddingY] = shape === 'narrow' ? [0.4 * em, 1.6 * em] : [1.8 * em, 1.9 * em];
  const free = height - paddingY - (hasButton ? Math.max(MIN_BUTTON_PX, 2.9 * size) : 0);
  return (
    fillLines(words.split(/(?<=[ \u2e80-\uffef])/), width - paddingX, size).length <=
    Math.min(3, Math.floor(free / (1.3 * size)))
  );
}
