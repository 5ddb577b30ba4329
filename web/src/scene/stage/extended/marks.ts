// Places marks (labels that point at an offset) on a leader's log. Below the log are the consumers' positions and the groups'
// committed ("saved") offsets; above it is the producer that holds back the last stable offset.

import type { Question } from '../../../engine/question';
import { groupText, transactionText } from '../../../text/group_stage';
import { stageText } from '../../../text/stage';
import { bottom, type Rect, right } from '../../geometry';
import { consumersOf } from '../../replica';
import { textWidth } from '../../text_width';
import { smallText } from '../layout';
import { fittingMarks, type PanelScene } from '../replica';

/** A mark that has not been placed yet. `at` is its offset. Kind `pending` is an offset commit in an open transaction. */
interface MarkRequest {
  key: string;
  kind: 'position' | 'saved' | 'pending' | 'stable';
  at: number;
  /** Alternative labels, from the longest to the shortest. */
  wordings: string[];
  question: Question;
}

export interface MarkScene extends Pick<MarkRequest, 'key' | 'kind' | 'question'> {
  words: string;
  description: string;
  rect: Rect;
  /** The vertical line from the label to its offset; null if that offset is out of view. */
  stem: Rect | null;
}

/** The height of a line of marks, in em of the small text. */
const MARK_LINE = 1.75;

/**
 * The marks below a log. If there are too few lines, consumers outside any group are left out, because their cards show their
 * position.
 */
function requestedMarks({ frame: { board }, partition, replica }: PanelScene, lines: number): MarkRequest[] {
  const positions = consumersOf(board, partition, replica).map(({ node, position: at }): MarkRequest => {
    const question = { kind: 'consumer', node } as const;
    return { key: node, kind: 'position', at, question, wordings: groupText.position(node, at) };
  });
  const groups = replica.named ? (board.groups ?? []) : [];
  const saved = groups.flatMap(({ name, offsets }) => {
    const committed = offsets.find((one) => one.partition === partition.name);
    const question: Question = { kind: 'lag', group: name, partition: partition.name };
    return (['saved', 'pending'] as const).flatMap((kind): MarkRequest[] => {
      const at = committed?.[kind] ?? null;
      return at === null ? [] : [{ key: name, kind, at, question, wordings: groupText[kind](at, name) }];
    });
  });
  const isMember = ({ key }: MarkRequest) => groups.some(({ members }) => members.some(({ node }) => node === key));
  const isCrowded = saved.length > 0 && positions.length + saved.length > lines;
  return [...(isCrowded ? positions.filter(isMember) : positions), ...saved];
}

/**
 * The possible places for a label on one line, best first. Left of its offset is best, because the followers' arrows are on the
 * right.
 */
function placesFor(request: MarkRequest, { grid, panel, partition, em }: PanelScene, y: number): MarkScene[] {
  const [{ key, kind, question, at, wordings }, size] = [request, smallText(em)];
  const x = grid.x(at);
  const isInSight = at >= grid.first;
  const [top, height] = [panel.y + grid.top, (MARK_LINE - 0.2) * size];
  const stem =
    y < top
      ? { y, height: top + grid.cellHeight - y }
      : { y: top + grid.cellHeight - 2, height: y + height + 2 - top - grid.cellHeight };
  // `leftShare` is the part of the label that lies left of the offset: 1 ends it there, and 0 starts it there.
  const place = (wording: string, leftShare: number): MarkScene => {
    const words = isInSight ? wording : `← ${wording}`;
    const width = textWidth(words, size) * 1.04 + size;
    const left = Math.max(
      panel.x + 4,
      Math.min(x + 1 - leftShare * width - (1 - leftShare) * 2, right(panel) - width - 4),
    );
    return {
      key: `${kind}|${key}|${partition.name}`,
      kind,
      question,
      words,
      description: groupText.inPartition(words, partition.name),
      rect: { x: left, y, width, height },
      stem: isInSight ? { ...stem, x: x - 1, width: 2 } : null,
    };
  };
  const fitsLeft = ({ rect }: MarkScene) => right(rect) <= x + 2;
  const [left, after] = [wordings.map((words) => place(words, 1)), wordings.map((words) => place(words, 0))];
  const places = kind === 'stable' ? after : [...left.filter(fitsLeft), ...left.slice(-1), ...after];
  return places.filter(({ rect }) => right(rect) <= right(panel));
}

const overlap = (a: Rect, b: Rect) => a.y === b.y && a.x < right(b) - 2 && b.x < right(a) - 2;

/** Places the marks of one panel. A mark that does not fit is appended to the replica's role instead. */
export function placeMarks(scene: PanelScene): { panel: PanelScene; marks: MarkScene[] } {
  const { em, panel, grid, replica, partition } = scene;
  const size = smallText(em);
  const line = MARK_LINE * size;
  const firstY = panel.y + grid.top + grid.cellHeight + 0.3 * size;
  const lines = Array.from(
    { length: Math.floor((bottom(panel) - firstY + 2) / line) },
    (_, index) => firstY + index * line,
  );
  const marks: MarkScene[] = [];
  const unplaced: string[] = [];
  const placeMark = (request: MarkRequest, ys: number[]) => {
    const places = ys.flatMap((y) => placesFor(request, scene, y));
    const isLeft = ({ rect }: MarkScene) => request.kind !== 'stable' && rect.x < grid.x(request.at) - size;
    const free = [...places.filter(isLeft), ...places].find(
      ({ rect }) => !marks.some((other) => overlap(other.rect, rect)),
    );
    if (free === undefined) unplaced.push(...request.wordings.slice(-1));
    else marks.push(free);
  };
  // From left to right and downwards, so that no stem crosses a label.
  const below = requestedMarks(scene, lines.length).sort((a, b) => a.at - b.at);
  below.forEach((request, index) => {
    if (below.length <= lines.length) placeMark(request, lines.slice(index));
    else placeMark({ ...request, wordings: request.wordings.slice(-1) }, lines);
  });
  const { holder, lastStableOffset: at, highWatermark } = replica;
  const isStableOffsetHeld = holder !== undefined && at !== null;
  if (isStableOffsetHeld) {
    const question: Question = { kind: 'last-stable-offset', partition: partition.name };
    const above = grid.top > 2 * line + 0.6 * size ? [panel.y + grid.top - line - 0.6 * size] : [];
    placeMark({ key: '', kind: 'stable', at, wordings: transactionText.holder(holder), question }, [
      ...above,
      ...lines,
    ]);
  }
  // Marks use the line that notes would use, so the notes move after the role.
  const displacedNotes = marks.length > 0 ? scene.notes : [];
  const showsWatermarkText =
    highWatermark !== null && replica.role === 'leader' && displacedNotes.some(({ warns }) => !warns);
  const moved = [
    ...unplaced,
    ...displacedNotes.flatMap(({ warns, words }) => (warns ? words : [])),
    ...(showsWatermarkText ? [stageText.flagAt(highWatermark)] : []),
  ];
  const kept = scene.marks.split(' · ').filter((words) => words !== '' && words !== stageText.lastStable);
  // A follower's own last stable offset matters only to those who read from it.
  const stable = replica.role === 'leader' || below.length > 0 ? scene.stable : null;
  const notes = scene.notes.filter(({ words }) => replica.role === 'leader' || words !== stageText.lastStable);
  const afterRole = fittingMarks(scene, scene.role, scene.indent, [...moved, ...kept]);
  return { marks, panel: { ...scene, stable, notes: marks.length > 0 ? [] : notes, marks: afterRole } };
}
