// Places marks (labels that point at an offset) in a panel, the box of one replica's log. Below the records are the
// consumers' positions and the groups' committed ("saved") offsets; above them is the producer that holds back the last
// stable offset.

import type { Question } from '../../../engine/view';
import { lastStableLabels } from '../../../text/group_stage';
import { groupWords } from '../../../text/labels/group';
import { stageWords } from '../../../text/labels/stage';
import { bottom, clamp, type Rect, right } from '../../geometry';
import { consumerPositionsOn } from '../../replica';
import { cellRect } from '../base_scene';
import { LABEL_SAFETY, labelWidth, smallFontSize } from '../layout';
import type { PanelScene } from '../replica';
import { fitRoleDetails } from '../role';

/**
 * A mark to place. `saved` is a committed offset, `pending` one committed in an open transaction, and `stable` the last
 * stable offset.
 */
interface MarkRequest {
  /** The name of its consumer or group. */
  key: string;
  kind: 'position' | 'saved' | 'pending' | 'stable';
  offset: number;
  /** Alternative labels, from the longest to the shortest. */
  wordings: string[];
  /** What a click asks. */
  question: Question;
}

export interface MarkScene extends Pick<MarkRequest, 'key' | 'kind' | 'question'> {
  label: string;
  description: string;
  rect: Rect;
  /** The vertical line from the label to its offset; null if that offset is out of view. */
  stem: Rect | null;
}

/** In em of the small text. */
const LINE_HEIGHT = 1.75;
const MARK_HEIGHT = 1.55;
const GAP_ABOVE_CELLS = 0.6;
const GAP_BELOW_CELLS = 0.3;
const STEM_PX = 2;
const EDGE_GAP_PX = 4;

/**
 * The marks below a log. With too few lines, consumers outside any group are left out: their own text has their
 * position.
 */
function marksBelow({ frame: { board }, partition, replica }: PanelScene, lineCount: number): MarkRequest[] {
  const positions = consumerPositionsOn(board, partition, replica).map(({ node, position: offset }): MarkRequest => {
    const question = { kind: 'consumer', node } as const;
    return { key: node, kind: 'position', offset, question, wordings: groupWords.position({ node, offset }) };
  });
  const groups = partition.leader === replica.broker ? (board.groups ?? []) : [];
  const saved = groups.flatMap(({ name, offsets }) => {
    const committed = offsets.find((entry) => entry.partition === partition.name);
    const question: Question = { kind: 'lag', group: name, partition: partition.name };
    return (['saved', 'pending'] as const).flatMap((kind): MarkRequest[] => {
      const offset = committed?.[kind] ?? null;
      return offset === null
        ? []
        : [{ key: name, kind, offset, question, wordings: groupWords[kind]({ offset, group: name }) }];
    });
  });
  const isMember = ({ key }: MarkRequest) => groups.some(({ members }) => members.some(({ node }) => node === key));
  const isCrowded = saved.length > 0 && positions.length + saved.length > lineCount;
  return [...(isCrowded ? positions.filter(isMember) : positions), ...saved].sort((a, b) => a.offset - b.offset);
}

/**
 * The possible places for a mark on the line at `y`, best first. Left of its offset is best, because arrows are on the
 * right.
 */
function placesFor({ key, kind, question, offset, wordings }: MarkRequest, panel: PanelScene, y: number): MarkScene[] {
  const { grid, partition, em } = panel;
  const cell = cellRect(panel, offset);
  const isVisible = offset >= grid.firstOffset;
  const height = MARK_HEIGHT * smallFontSize(em);
  const [stemTop, stemBottom] = y < cell.y ? [y, bottom(cell)] : [bottom(cell) - STEM_PX, y + height];
  const stem = isVisible ? { x: cell.x - STEM_PX / 2, y: stemTop, width: STEM_PX, height: stemBottom - stemTop } : null;
  const placesOn = (side: 'left' | 'right') =>
    wordings.map((wording): MarkScene => {
      const label = isVisible ? wording : `← ${wording}`;
      const width = labelWidth(label, em) * LABEL_SAFETY + smallFontSize(em);
      const wantedX = side === 'left' ? cell.x + STEM_PX / 2 - width : cell.x - STEM_PX / 2;
      const x = clamp(wantedX, panel.rect.x + EDGE_GAP_PX, right(panel.rect) - width - EDGE_GAP_PX);
      const rect = { x, y, width, height };
      const description = groupWords.inPartition({ words: label, partition: partition.name });
      return { key: `${kind}|${key}|${partition.name}`, kind, question, label, description, rect, stem };
    });
  const left = kind === 'stable' ? [] : placesOn('left');
  const entirelyLeft = left.filter(({ rect }) => right(rect) <= cell.x + STEM_PX);
  const places = [...entirelyLeft, ...left.slice(-1), ...placesOn('right')];
  return places.filter(({ rect }) => right(rect) <= right(panel.rect));
}

/** Whether two marks on one line overlap by more than the width of a stem. */
const collide = (a: Rect, b: Rect) => a.y === b.y && a.x < right(b) - STEM_PX && b.x < right(a) - STEM_PX;

/**
 * Places the marks of one panel. The text of a mark that does not fit is appended to the replica's role label instead.
 */
export function placeMarks(panel: PanelScene): { panel: PanelScene; marks: MarkScene[] } {
  const { grid, replica, partition } = panel;
  const smallEm = smallFontSize(panel.em);
  const cells = cellRect(panel, 0);
  const lineHeight = LINE_HEIGHT * smallEm;
  const firstY = bottom(cells) + GAP_BELOW_CELLS * smallEm;
  const lineCount = Math.floor((bottom(panel.rect) - firstY + STEM_PX) / lineHeight);
  const lineYs = Array.from({ length: lineCount }, (_, index) => firstY + index * lineHeight);
  const marks: MarkScene[] = [];
  const unplaced: string[] = [];
  const place = (request: MarkRequest, ys: number[]) => {
    const places = ys.flatMap((y) => placesFor(request, panel, y));
    const isLeft = ({ rect }: MarkScene) => request.kind !== 'stable' && rect.x < grid.xOf(request.offset) - smallEm;
    const isFree = ({ rect }: MarkScene) => !marks.some((mark) => collide(mark.rect, rect));
    const freePlace = [...places.filter(isLeft), ...places].find(isFree);
    if (freePlace === undefined) unplaced.push(...request.wordings.slice(-1));
    else marks.push(freePlace);
  };
  // Each mark gets a line of its own if possible, from left to right and downwards, so that no stem crosses a label.
  const below = marksBelow(panel, lineYs.length);
  for (const [index, request] of below.entries()) {
    if (below.length <= lineYs.length) place(request, lineYs.slice(index));
    else place({ ...request, wordings: request.wordings.slice(-1) }, lineYs);
  }
  const { holder: blockingProducer, lastStableOffset: offset, highWatermark } = replica;
  if (blockingProducer !== undefined && offset !== null) {
    const question: Question = { kind: 'last-stable-offset', partition: partition.name };
    const yAbove = cells.y - lineHeight - GAP_ABOVE_CELLS * smallEm;
    const ys = yAbove > panel.rect.y + lineHeight ? [yAbove, ...lineYs] : lineYs;
    const wordings = lastStableLabels(blockingProducer);
    place({ key: '', kind: 'stable', offset, wordings, question }, ys);
  }

  // Marks displace the panel's notes (its text below the records), so warnings and the high watermark's label move
  // after the role.
  const isLeader = replica.role === 'leader';
  const displaced = marks.length > 0 ? panel.notes : [];
  const isWatermarkLabelDisplaced = isLeader && highWatermark !== null && displaced.some(({ isWarning }) => !isWarning);
  const roleDetails = fitRoleDetails(panel, [
    ...unplaced,
    ...displaced.flatMap(({ isWarning, label }) => (isWarning ? label : [])),
    ...(isWatermarkLabelDisplaced ? [stageWords.flagAt({ offset: highWatermark })] : []),
    ...panel.roleDetails.filter((detail) => detail !== stageWords.lastStable),
  ]);
  // A follower's own last stable offset matters only to those who read from it.
  const lastStableX = isLeader || below.length > 0 ? panel.lastStableX : null;
  const notes = marks.length > 0 ? [] : panel.notes.filter(({ label }) => isLeader || label !== stageWords.lastStable);
  const obstacles = [...panel.obstacles, ...marks.flatMap(({ rect, stem }) => [rect, stem ?? rect])];
  return { marks, panel: { ...panel, lastStableX, notes, roleDetails, obstacles } };
}
