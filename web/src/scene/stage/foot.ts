// Draws the lines below a partition's logs: the high watermark's label, and the marks, which point at offsets.

import { boardLabels } from '../../text/labels/board';
import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import type { Frame } from '../frame';
import { bottom, clamp, type Rect, right } from '../geometry';
import { IMPORTANCE, isInTrouble, mostImportant } from '../importance';
import { describedPartition, worded } from '../parts/described';
import { waterLineCount } from '../parts/log_rows';
import type { Grid, Mark, StageLayout, StagePlan } from '../parts/plan';
import { frameAt } from '../parts/sign_scope';
import { TALLY_DEPTH, TALLY_REACH } from '../parts/sizes';
import { isCaptionAbout, isLayerDrawn } from '../parts/subjects';
import { profileOf } from '../profile';
import { brokerStateLabel } from '../replica';
import { button, FOCUSABLE, glow, isBold, type Shape, textShape } from '../shape';
import { marksOf } from './foot_marks';
import { foldAt, stepAt } from './grid';

const PIN = '▲';
/** In em: at the ends of a column's line, between two of its parts, and beside the high watermark. */
const GAP = { start: 0.2, end: 0.3, parts: 0.4, water: 0.55 };
/** As shares of a line's height. */
const SPAN_BAR = { top: 0.2, height: 0.6 };
const MARK_LOOKS = { position: 'plain', saved: 'quiet', pending: 'fault', stable: 'fault', lag: 'strong' } as const;

/** One line of text below a grid. */
interface FootLine {
  readonly grid: Grid;
  readonly layout: StageLayout;
  readonly rect: Rect;
}

/** A wording and its left edge. */
interface Place {
  readonly text: string;
  readonly x: number;
}

type WidthOf = (text: string) => number;

function footLine(grid: Grid, layout: StageLayout, index: number): FootLine {
  const { em, lineHeight: height, foot, format, columns } = layout;
  // Messages of the cards below cross the foot in the trunk.
  const isCrossed = format !== 'wide' && grid.trunkX !== null && layout.cardAreas.length > 0;
  const end = isCrossed ? (grid.trunkX ?? 0) - grid.trunkWidth / 2 : grid.x + grid.width - GAP.end * em;
  const y = foot.y + index * height + (index > 0 ? 2 : 0);
  const hasTally = format === 'wide' && layout.cardAreas[0]?.cards[0]?.tally !== undefined;
  const start = foot.x + (hasTally && y < bottom(layout.body) + TALLY_DEPTH * em ? TALLY_REACH * em : 0);
  const x = columns[0]?.partition === grid.partition ? start : grid.x + GAP.start * em;
  return { grid, layout, rect: { x, y, width: end - x, height } };
}

export function footShapes(grids: readonly Grid[], plan: StagePlan, layout: StageLayout): Shape[] {
  const lineCount = Math.floor(layout.foot.height / layout.lineHeight);
  const markLines = { first: waterLineCount(plan), end: lineCount - Number(plan.omittedBrokers.length > 0) };
  const firstLines = grids.map((grid) => footLine(grid, layout, 0));
  return [
    ...waterLabelShapes(plan.frame, firstLines),
    ...grids.flatMap((grid) => marksShapes(grid, plan, layout, markLines)),
    ...grids.slice(0, 1).flatMap((grid) => omittedBrokersShapes(plan, footLine(grid, layout, markLines.end))),
  ];
}

/** A line for each mark. The last line also counts the marks that have none. */
function marksShapes(grid: Grid, plan: StagePlan, layout: StageLayout, lines: Record<'first' | 'end', number>) {
  const { words } = plan.frame;
  const all = marksOf(plan, grid.partition);
  // The last stable offset has a mark only while a transaction holds it back.
  const importanceOf = ({ kind, importance = 0 }: Mark) => (kind === 'stable' ? IMPORTANCE.named : importance);
  const kept = mostImportant(all, lines.end - lines.first, importanceOf);
  const omitted = all.filter((mark) => !kept.includes(mark));
  return kept.flatMap((mark, index) => {
    const line = footLine(grid, layout, lines.first + index);
    if (omitted.length === 0 || index < kept.length - 1) return lineShapes(words, mark, line);
    const text = `+${omitted.length}`;
    const width = layout.measure(text, layout.small) + 1;
    const at = { ...line.rect, x: right(line.rect) - width };
    const title = omitted.map(({ wordings }) => wordings[0]).join('\n');
    const attributes = { title, 'data-omitted': omitted.length };
    const counter = { ...textShape('omitted', at, 'quiet', text, layout), attributes };
    const rest = { ...line.rect, width: line.rect.width - width - GAP.parts * layout.em };
    return [...lineShapes(words, mark, { ...line, rect: rest }), counter];
  });
}

/** Counts the brokers for which the stage is too short. A press lists them. */
function omittedBrokersShapes({ frame, omittedBrokers }: StagePlan, { rect, layout }: FootLine): Shape[] {
  if (omittedBrokers.length === 0) return [];
  const { words } = frame;
  const brokers = stageLabels(words).moreBrokers({ count: omittedBrokers.length });
  const count = omittedBrokers.filter(({ node }) => isInTrouble(frame, node)).length;
  const text = count > 0 ? stageLabels(words).inTrouble({ brokers, count }) : brokers;
  const actions = omittedBrokers.map((broker) => {
    const entity = { kind: 'broker', id: broker.id } as const;
    const label = [boardLabels(words).broker(broker), brokerStateLabel(words, broker)].filter(Boolean).join(': ');
    return frame.canAct ? { label, menu: entity } : { label, intent: { kind: 'select', entity } as const };
  });
  const attributes = { 'data-omitted': omittedBrokers.length };
  const interaction = { popover: { label: text, actions } };
  const place = { ...rect, width: layout.measure(text, layout.small, count > 0) + 1 };
  const look = count > 0 ? 'fault' : 'accent';
  return [button('omitted', place, text, layout.small, { look, align: 'start', attributes, interaction })];
}

/** The first of the places whose text lies within the line. */
function firstThatFits(places: readonly Place[], { rect }: FootLine, widthOf: WidthOf): Place | undefined {
  return places.find(({ text, x }) => x >= rect.x && x + widthOf(text) <= right(rect));
}

/** All partitions have the same wording: the longest that fits every column. */
function waterLabelShapes(frame: Frame, lines: readonly FootLine[]): Shape[] {
  if (!isLayerDrawn(frame, 'high-watermark')) return [];
  const labelsByWording = lines.flatMap((line) => {
    const { grid, layout } = line;
    const water = describedPartition(frame, grid.partition.name)?.water;
    if (!water) return [];
    const isHighlighted = isCaptionAbout(frameAt(frame, grid.partition), 'high-watermark');
    const look = isHighlighted ? 'strongAccent' : 'accent';
    const widthOf = (text: string) => layout.measure(text, layout.small, isHighlighted) + 1;
    const x = grid.xOf(water.offset);
    const onTheLeft = (text: string) => ({ text, x: x - GAP.water * layout.em - widthOf(text) });
    const onTheRight = (text: string) => ({ text, x: x + GAP.water * layout.em });
    // Right of the line, the word "committed" would stand below the records that are not.
    const explained =
      water.explanation && lines.length === 1 && profileOf(frame).hasDetail ? worded(frame, water.explanation) : [];
    // The dip after an election is real Kafka, but needs a word.
    const { offset, fellFrom } = water;
    const dip =
      fellFrom === undefined || lines.length > 1 ? [] : stageLabels(frame.words).watermarkDip({ offset, fellFrom });
    const places = [
      fellFrom === undefined ? explained.map(onTheLeft) : dip.flatMap((text) => [onTheLeft(text), onTheRight(text)]),
      ...worded(frame, water.label).map((text) => [onTheLeft(text), onTheRight(text)]),
    ];
    return [
      places.map((candidates) => {
        const place = firstThatFits(candidates, line, widthOf);
        return place && textShape('water-label', { ...line.rect, x: place.x }, look, place.text, layout);
      }),
    ];
  });
  const common = labelsByWording[0]?.findIndex((_, index) => labelsByWording.every((labels) => labels[index])) ?? -1;
  const labels = labelsByWording.flatMap((ofColumn) => ofColumn.at(common) ?? []);
  return labels.flatMap((label) => (label.look === 'strongAccent' ? [glow(label.rect, 4), label] : label));
}

/** The mark that comes `first` is drawn first, and this one gets the rest of the line. */
function lineShapes(words: Words, { first, ...mark }: Mark, line: FootLine): Shape[] {
  const shapes = first ? markShapes(words, first, line) : [];
  const x = Math.max(line.rect.x, ...shapes.map(({ rect }) => right(rect) + GAP.parts * line.layout.em));
  return [...shapes, ...markShapes(words, mark, { ...line, rect: { ...line.rect, x, width: right(line.rect) - x } })];
}

/**
 * A mark of several offsets is a bar with its text beside it. A mark of one offset is a text with a pin, and so is one
 * whose bar would leave no room for its text.
 */
function markShapes(words: Words, mark: Mark, line: FootLine): Shape[] {
  const { grid, layout } = line;
  const { y, height } = line.rect;
  const look = mark.isHighlighted ? 'strong' : MARK_LOOKS[mark.kind];
  const widthOf = (text: string) => layout.measure(text, layout.small, isBold(look)) + 1;
  const fold = foldAt(grid, mark.offset);
  const x = grid.xOf(mark.offset) + (fold && fold.from < mark.offset ? fold.width / 2 : 0);
  const width = grid.xOf(mark.end ?? mark.offset) - x;
  const bar = { x, y: y + SPAN_BAR.top * height, width, height: SPAN_BAR.height * height };
  const besideBar = bar.width > 0 ? placeBesideBar(mark, bar, line, widthOf) : undefined;
  const shapes: Shape[] = besideBar ? [{ part: 'span', rect: bar, look: 'inkBar', corners: 'chip' }] : [];
  const place = besideBar ?? placeAtPin(mark, line, widthOf);
  if (place === undefined) return [];
  const { text } = place;
  const description = stageLabels(words).inPartition({ words: text, partition: grid.partition.name });
  const attributes = { ...FOCUSABLE, 'aria-label': description, 'data-mark': mark.kind };
  const interaction = { intent: { kind: 'ask', question: mark.question } } as const;
  return [
    ...shapes,
    { ...textShape('mark', { ...line.rect, x: place.x }, look, text, layout), attributes, interaction },
  ];
}

function placeBesideBar({ kind, wordings }: Mark, bar: Rect, line: FootLine, widthOf: WidthOf): Place | undefined {
  const gap = GAP.parts * line.layout.em;
  // The shortest wording of a group's lag leaves out the saved offset, which matters more than the bar.
  const places = (kind === 'lag' ? wordings.slice(0, -1) : wordings).flatMap((text) => [
    { text, x: bar.x - gap - widthOf(text) },
    { text, x: right(bar) + gap },
  ]);
  return firstThatFits(places, line, widthOf);
}

/** If the offset is out of sight, or no wording fits beside the pin, the text has no pin and is as near as it fits. */
function placeAtPin({ kind, offset, wordings }: Mark, line: FootLine, widthOf: WidthOf): Place | undefined {
  const { grid, rect } = line;
  const pinWidth = widthOf(PIN) - 1;
  const pinX = grid.xOf(offset) + ((foldAt(grid, offset)?.width ?? stepAt(grid, offset)) - pinWidth) / 2;
  const places = wordings.flatMap((wording) => {
    const onTheRight = { text: `${PIN} ${wording}`, x: pinX };
    const onTheLeft = { text: `${wording} ${PIN}`, x: pinX + pinWidth - widthOf(`${wording} ${PIN}`) };
    // What was read since lies to the right of a saved offset.
    return kind === 'saved' ? [onTheLeft, onTheRight] : [onTheRight, onTheLeft];
  });
  const isVisible = offset >= (grid.spans[0]?.from ?? grid.endOffset);
  const pinned = isVisible ? firstThatFits(places, line, widthOf) : undefined;
  if (pinned !== undefined) return pinned;
  const unpinned = wordings.map((wording) => (isVisible ? wording : `← ${wording}`));
  const text = unpinned.find((wording) => widthOf(wording) <= rect.width);
  return text === undefined ? undefined : { text, x: clamp(pinX, rect.x, right(rect) - widthOf(text)) };
}
