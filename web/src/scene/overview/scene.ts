// The overview: one picture of a whole cluster, which takes the place of the logs. Brokers are cards, grouped by rack,
// and hold a tile for each replica. One partition is in focus, and has its arrows. The clients' cards are the stage's
// own, in their usual places.

import type { BrokerView, PartitionView } from '../../../types/view';
import { partitionId } from '../../model/subjects/partition_name';
import { overviewLabels } from '../../text/labels/overview';
import type { Frame } from '../frame';
import { clamp, type Rect, right } from '../geometry';
import { IMPORTANCE, importanceOfProcess } from '../importance';
import { GUTTER } from '../parts/card_areas';
import { placeCards } from '../parts/card_places';
import { cardLayer } from '../parts/cards';
import type { Composer, StageScene } from '../parts/composer';
import { describedBroker } from '../parts/described';
import { rackDivider, rackTint } from '../parts/dividers';
import { headingControls } from '../parts/heading_controls';
import { stagePlan } from '../parts/make_plan';
import { flow, type Note, notesOf, PRIORITY } from '../parts/notes';
import type { StageLayout, StagePlan } from '../parts/plan';
import { SYMBOLS, type Tile } from '../parts/replica_summary';
import { brokersInOrder } from '../parts/selection';
import { CARD_GAP, CORRIDOR, HEADING_LINE, type StageSize } from '../parts/sizes';
import { messageNotesOf } from '../parts/speech';
import { type FramedPicture, frameHeights, frameLayout } from '../parts/stage_frame';
import { isPaginated, summaryNotes } from '../parts/summary';
import { button, layer, lineLayer, MIN_TARGET, type Shape, textShape } from '../shape';
import { fitsIn, shorten } from '../typesetting';
import { focusArrows } from './arrows';
import { type BrokerContent, brokerShapes, fitsAll, shelvesOf } from './brokers';
import { type PlacedRack, placeBrokers } from './placement';
import { tileFormats } from './tiles';

/** In em: the height of the brokers' area. On the full page it grows by a `line` for each line of brokers. */
const AREA = {
  wide: { least: 10.6, line: 4.7, preferred: 26.3 },
  medium: { least: 11, line: 5.4, preferred: 17.7 },
  narrow: { least: 13, line: 7.6, preferred: 26.7 },
};
/** The natural height is that of `min` to `max` lines, with `perBroker` em of a line for each broker. */
const LINES = { min: 3, max: 12, perBroker: 13 };
/** In em: the corner for the link to a topic's settings, or for *Take over*. */
const CORNER_WIDTH = { wide: 12, medium: 12, narrow: 7.25 };
/** In px: the unit of spacing, unless the page says otherwise. */
const USUAL_SPACE = 8;
/** In those units. */
const STREET = 2.75;
/** In em. */
const RACK_TITLE = { menuWidth: 1.8, gap: 0.6 };
/** In em: what the heading's notes keep from its edge, and from buttons on their left and right. */
const HEADING_GAP = { edge: 0.2, left: 0.8, right: 0.5 };

/** To the frame, the area of all brokers is a single row that can take any height. */
const BROKERS: FramedPicture = {
  bodyIn({ format, em, width }, { frame }) {
    const { least, line, preferred } = AREA[format];
    const lines = Math.ceil((frame.board.brokers.length * LINES.perBroker * em) / (width || 1));
    const natural = clamp(lines, LINES.min, LINES.max) * line * em;
    return {
      heading: 2 * HEADING_LINE * em,
      street: 0,
      rowCount: 1,
      row: { least: least * em, natural, comfortable: natural, preferred: preferred * em, most: Infinity },
      gaps: 0,
      foot: 0,
      corridorBelow: CARD_GAP * em,
    };
  },
};

function layoutOf(size: StageSize, plan: StagePlan): StageLayout {
  const { layout } = frameLayout(size, plan, BROKERS);
  const { em, format, body } = layout;
  return {
    ...layout,
    isInline: format !== 'narrow',
    hasButtonsBeside: false,
    corridor: CORRIDOR * em,
    headerWidth: CORNER_WIDTH[format] * em,
    rows: [],
    rowGap: CARD_GAP * em,
    rowPadding: 0,
    columns: plan.partitions.map((partition) => ({ ...body, partition, isMain: true })),
  };
}

/** Kafka's own topics get tiles only if they are asked for. */
function partitionsWithTiles({ frame: { board } }: StagePlan, focus: PartitionView | undefined): PartitionView[] {
  const listed = board.partitions.filter((partition) => partition === focus || partition.row !== null);
  const ordinary = listed.filter((partition) => partition === focus || !partition.isInternal);
  return isPaginated(board) || ordinary.length === 0 ? listed : ordinary;
}

function rackShape({ name, rect, title }: PlacedRack, brokers: Shape[], plan: StagePlan, layout: StageLayout): Shape {
  const { frame } = plan;
  const { words, board } = frame;
  const { em, small } = layout;
  const first = board.brokers.find(({ rack }) => rack === name) as BrokerView;
  const [divider] = rackDivider(words, board.racks ?? [], first, undefined);
  const menuWidth = name !== null && frame.canAct ? Math.max(MIN_TARGET, RACK_TITLE.menuWidth * em) : 0;
  const text = shorten(divider?.title ?? '', fitsIn(title.width - menuWidth, layout, true));
  const label = textShape('note', title, divider?.state ? 'strong' : 'faded', text, layout);
  const stateX = right(label.rect) + RACK_TITLE.gap * em;
  const stateBox = { ...title, x: stateX, width: right(title) - menuWidth - stateX };
  const states = divider?.state ? [{ wordings: [divider.state, SYMBOLS.trouble], look: 'anomalous' } as const] : [];
  const menu = button('others', { ...title, x: right(title) - menuWidth, width: menuWidth }, '…', small, {
    look: 'faded',
    attributes: { 'aria-label': overviewLabels(words).rackActions({ rack: name }), 'aria-haspopup': 'dialog' },
    interaction: { menu: { kind: 'rack', name: name ?? '' } },
  });
  const children: Shape[] = [
    rackTint(frame, name, rect),
    label,
    ...flow(states, stateBox, layout, { isCentred: true }).shapes,
    ...(menuWidth > 0 ? [menu] : []),
    ...brokers,
  ];
  const attributes = { role: 'group', 'aria-label': divider?.description, 'data-rack': name };
  return { part: 'zone', key: name ?? '', rect, children, attributes };
}

/** The stage's own buttons, and the notes in the room that those leave. */
function headingShapes(notes: Note[], plan: StagePlan, layout: StageLayout): Shape[] {
  const { heading, em } = layout;
  const controls = headingControls(plan, layout).filter(({ part }) => part !== 'more');
  const inside = controls.map(({ rect }) => rect).filter((rect) => rect.x < right(heading));
  const isLeft = (rect: Rect) => rect.x < heading.x + em;
  const x = Math.max(
    heading.x + HEADING_GAP.edge * em,
    ...inside.filter(isLeft).map((rect) => right(rect) + HEADING_GAP.left * em),
  );
  const end = Math.min(
    right(heading),
    ...inside.filter((rect) => !isLeft(rect)).map((rect) => rect.x - HEADING_GAP.right * em),
  );
  return [...flow(notes, { ...heading, x, width: end - x }, layout).shapes, ...controls];
}

/** Those that have not been created again. */
function deletedTopics({ board, timeline }: Frame): string[] {
  const existing = [...board.topics.map(({ name }) => name), ...board.partitions.map(({ topic }) => topic)];
  const topics = new Set(board.deletedPartitions?.flatMap((name) => partitionId(timeline, name)?.topic ?? []));
  return [...topics].filter((topic) => !existing.includes(topic));
}

function overviewScene(size: StageSize, plan: StagePlan): StageScene {
  const { frame } = plan;
  const { words, board } = frame;
  const labels = overviewLabels(words);
  const [focus] = plan.partitions;
  const layout = layoutOf(size, plan);
  const partitions = partitionsWithTiles(plan, focus);
  const tiles = partitions.flatMap((partition) => partition.replicas.map((replica): Tile => ({ partition, replica })));

  // Of equals, those with the arrows come first.
  const importance = ({ id, node }: BrokerView) =>
    importanceOfProcess(frame, node) + (focus?.assigned.includes(id) ? IMPORTANCE.trouble / 2 : 0);
  const street = STREET * (size.space ?? USUAL_SPACE);
  const placement = placeBrokers(brokersInOrder(board), importance, layout.body, layout.em, street);
  const contents = placement.brokers.map((placed): BrokerContent => {
    const { id } = placed.broker;
    const own = tiles.filter(({ replica }) => replica.broker === id);
    return { ...placed, tiles: own, replicaCount: describedBroker(frame, id)?.replicas ?? own.length };
  });

  const formats = tileFormats(partitions, Math.max(0, ...contents.map(({ replicaCount }) => replicaCount)), layout);
  const shelves = contents.flatMap((content) => shelvesOf(content, plan, layout));
  const format = formats.find((each) => shelves.every((shelf) => fitsAll(shelf, each))) ?? formats.at(-1);
  const drawn = contents.flatMap((content) =>
    format ? { ...content, ...brokerShapes(content, format, focus?.name, plan, layout) } : [],
  );
  const hosts = (rack: string | null) => drawn.flatMap(({ broker, shape }) => (broker.rack === rack ? shape : []));
  const brokers =
    placement.racks.length === 0
      ? drawn.map(({ shape }) => shape)
      : placement.racks.map((rack) => rackShape(rack, hosts(rack.name), plan, layout));

  const [topic, ...otherTopics] = new Set(partitions.map((partition) => partition.topic));
  const onlyTopic = otherTopics.length === 0 && !isPaginated(board) && topic;
  const abbreviations = [...(format?.abbreviations ?? [])].map(([topic, short]) => `${short} = ${topic}`);
  const omissions = [
    placement.omitted > 0 && labels.moreBrokers({ count: placement.omitted }),
    drawn.some(({ isUncounted }) => isUncounted) && labels.noRoomForTiles,
  ];
  const notes: Note[] = [
    ...notesOf([onlyTopic], { look: 'strong', priority: PRIORITY.important }),
    ...summaryNotes(words, board),
    ...notesOf(omissions, { look: 'plain', priority: PRIORITY.outcome + 1, part: 'omitted' }),
    ...notesOf([isPaginated(board) && otherTopics.length === 0 && topic && labels.tilesOf({ topic })], {
      priority: PRIORITY.important,
    }),
    ...notesOf(abbreviations, { priority: PRIORITY.important }),
    ...notesOf(
      deletedTopics(frame).map((topic) => labels.deletedTopic({ topic })),
      { look: 'fault' },
    ),
  ];

  // Arrows run around the brokers, so the tally keeps out of the gutter.
  const stage = placeCards(plan, { ...layout, tallyReach: -GUTTER }, messageNotesOf(plan));
  const { paths, sprites } = focusArrows(stage, focus, drawn, placement);
  const shapes = [
    cardLayer(stage),
    layer(layout, headingShapes(notes, plan, layout)),
    layer(layout, brokers, { role: 'group', 'aria-label': labels.label }),
    lineLayer(layout, paths),
  ];
  return { ...stage, shapes, sprites };
}

export const composer: Composer = {
  plan: stagePlan,
  heights: (size, plan) => frameHeights(size, plan, BROKERS),
  scene: overviewScene,
};

export const extensions = [];
