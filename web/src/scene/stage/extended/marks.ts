// Marks on a leader's log: below it each reader's position and each group's saved offset, above it who holds the last stable
// offset.

import type { Question } from '../../../engine/engine';
import type { Board } from '../../../engine/view';
import { groupText, transactionText } from '../../../text/group_stage';
import { stageText } from '../../../text/stage';
import { bottom, type Rect, right } from '../../geometry';
import { lengthOf } from '../../length';
import { readersOf } from '../../replica';
import { smallText } from '../layout';
import { fittingMarks, type PanelScene } from '../replica';

interface Wanted {
  key: string;
  kind: 'position' | 'saved' | 'pending' | 'stable';
  at: number;
  /** From the longest to the shortest. */
  wordings: string[];
  question: Question;
}

export interface MarkScene extends Pick<Wanted, 'key' | 'kind' | 'question'> {
  words: string;
  said: string;
  rect: Rect;
  /** The line from the label to the edge between two cells; none if that edge is out of sight. */
  stem: Rect | null;
}

/** In em of the small text. */
const MARK_LINE = 1.75;

/** Where the lines are too few, a consumer outside any group yields: its own card says where it is. */
function wantedAt(board: Board, { partition, replica }: PanelScene, lines: number): Wanted[] {
  const positions = readersOf(board, partition, replica).flatMap(({ node, position: at }): Wanted[] =>
    at === null
      ? []
      : [
          {
            key: node,
            kind: 'position',
            at,
            wordings: groupText.position(node, at),
            question: { kind: 'consumer', node },
          },
        ],
  );
  const groups = replica.named ? (board.groups ?? []) : [];
  const saved = groups.flatMap(({ name, offsets }) => {
    const of = offsets.find((one) => one.partition === partition.name);
    const question: Question = { kind: 'lag', group: name, partition: partition.name };
    return (['saved', 'pending'] as const).flatMap((kind): Wanted[] => {
      const at = of?.[kind] ?? null;
      if (at === null) return [];
      return [
        {
          key: name,
          kind,
          at,
          question,
          wordings: kind === 'saved' ? groupText.saved(name, at) : groupText.pending(at),
        },
      ];
    });
  });
  const isMember = ({ key }: Wanted) => groups.some(({ members }) => members.some(({ node }) => node === key));
  const isCrowded = saved.length > 0 && positions.length + saved.length > lines;
  return [...(isCrowded ? positions.filter(isMember) : positions), ...saved];
}

/** The places that a label may take on a line, the best first: left of its edge it is clear of the followers' arrows. */
function placesFor(
  { key, kind, question, at, wordings }: Wanted,
  { grid, panel, partition }: PanelScene,
  y: number,
  size: number,
): MarkScene[] {
  const x = grid.x(at);
  const isInSight = at >= grid.first;
  const [top, height] = [panel.y + grid.top, (MARK_LINE - 0.2) * size];
  const stem =
    y < top
      ? { y, height: top + grid.cellHeight - y }
      : { y: top + grid.cellHeight - 2, height: y + height + 2 - top - grid.cellHeight };
  const place = (wording: string, share: number): MarkScene => {
    const words = isInSight ? wording : `← ${wording}`;
    const width = lengthOf(words, size) * 1.04 + size;
    const left = Math.max(panel.x + 4, Math.min(x + 1 - share * width - (1 - share) * 2, right(panel) - width - 4));
    return {
      key: `${kind}|${key}|${partition.name}`,
      kind,
      question,
      words,
      said: groupText.inPartition(words, partition.name),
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

/** A panel and its marks. What finds no place as a mark joins the line of its role. */
export function marked(board: Board, scene: PanelScene, em: number): { panel: PanelScene; marks: MarkScene[] } {
  const { panel, grid, replica, partition } = scene;
  const size = smallText(em);
  const line = MARK_LINE * size;
  const first = panel.y + grid.top + grid.cellHeight + 0.3 * size;
  const lines = Array.from(
    { length: Math.floor((bottom(panel) - first + 2) / line) },
    (_, index) => first + index * line,
  );
  const marks: MarkScene[] = [];
  const unplaced: string[] = [];
  const put = (wanted: Wanted, ys: number[]) => {
    const places = ys.flatMap((y) => placesFor(wanted, scene, y, size));
    const isLeft = ({ rect }: MarkScene) => wanted.kind !== 'stable' && rect.x < grid.x(wanted.at) - size;
    const free = [...places.filter(isLeft), ...places].find(
      ({ rect }) => !marks.some((other) => overlap(other.rect, rect)),
    );
    if (free === undefined) unplaced.push(...wanted.wordings.slice(-1));
    else marks.push(free);
  };
  // From left to right and downwards, so that no stem crosses a label.
  const below = wantedAt(board, scene, lines.length).sort((a, b) => a.at - b.at);
  below.forEach((wanted, index) => {
    if (below.length <= lines.length) put(wanted, lines.slice(index));
    else put({ ...wanted, wordings: wanted.wordings.slice(-1) }, lines);
  });
  const { holder, lastStableOffset: at, highWatermark } = replica;
  const isHeld = holder !== undefined && at !== null;
  if (isHeld) {
    const question: Question = { kind: 'last-stable-offset', partition: partition.name };
    const above = grid.top > 2 * line + 0.6 * size ? [panel.y + grid.top - line - 0.6 * size] : [];
    put({ key: '', kind: 'stable', at, wordings: transactionText.holder(holder), question }, [...above, ...lines]);
  }
  // The marks take the line of the notes.
  const displaced = marks.length > 0 ? scene.notes : [];
  const namesFlag = highWatermark !== null && replica.role === 'leader' && displaced.some(({ warns }) => !warns);
  const moved = [
    ...unplaced,
    ...displaced.flatMap(({ warns, words }) => (warns ? words : [])),
    ...(namesFlag ? [stageText.flagAt(highWatermark)] : []),
  ];
  const kept = scene.marks.split(' · ').filter((words) => words !== '' && words !== stageText.lastStable);
  return {
    marks,
    panel: {
      ...scene,
      // A follower's own last stable offset matters only to those who read from it.
      stable: replica.role === 'leader' || below.length > 0 ? scene.stable : null,
      notes:
        marks.length > 0
          ? []
          : scene.notes.filter(({ words }) => replica.role === 'leader' || words !== stageText.lastStable),
      marks: fittingMarks(scene, [...moved, ...kept], em),
    },
  };
}
