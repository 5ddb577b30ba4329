// One replica's panel on the stage: its role, its records, its flag, and the few words that say what is special about them.

import type { BrokerView, PartitionView, RecordView, ReplicaView } from '../../engine/view';
import { CUT_SHOWN } from '../../model/recent_events';
import { boardText } from '../../text/board';
import { offsets } from '../../text/quantity';
import { stageText as text } from '../../text/stage';
import { epochTones } from '../../tokens/tokens';
import type { Frame } from '../frame';
import type { Rect } from '../geometry';
import { lengthOf } from '../length';
import { type RecordState, recordState, replicaSaid, roleOf } from '../replica';
import { CELL_EDGES, type Grid, MONO, shortName } from './grid';
import { smallText } from './layout';
import { standsAbove } from './selection';
import { type SpanScene, spansOf } from './spans';
import { hasSign } from './subjects';

/** A replica and where it stands. */
export interface Placed {
  partition: PartitionView;
  replica: ReplicaView;
  broker: BrokerView;
  row: number;
  panel: Rect;
  grid: Grid;
}

/** Empty where a record has no name, or the cell no room for it. */
export interface CellName {
  name: string;
  /** px. */
  size: number;
}

export function cellName(full: string, { letters, text, cellWidth, isInline }: Grid, em: number): CellName {
  const name = letters < Math.min(3, full.length) ? '' : shortName(full, letters);
  const fitting = isInline ? 0 : Math.floor((cellWidth - CELL_EDGES) / (MONO * name.length));
  return { name, size: Math.max(smallText(em), Math.min(text, fitting)) };
}

export interface RecordScene extends CellName {
  offset: number;
  fullName: string | undefined;
  mark: RecordView['mark'];
  lit: boolean;
  tone: number;
  state: RecordState;
  doomed: boolean;
  nature?: RecordView['nature'];
  /** Below its offset. */
  word?: string | undefined;
  said: string;
}

/** Words below the cells, which end or begin at `x`. */
export interface Note {
  words: string;
  x: number;
  ends: boolean;
  warns: boolean;
}

export interface PanelScene extends Placed {
  tone: number;
  role: string;
  marks: string;
  /** px by which the role gives way to an arrow in the first column. */
  indent: number;
  warns: boolean;
  lit: boolean;
  records: RecordScene[];
  /** Earlier records are out of sight. */
  hasEarlier: boolean;
  /** Records that were truncated a moment ago. */
  cut: (CellName & { offset: number; fullName: string | undefined })[];
  spans: SpanScene[];
  /** Where the high watermark and the last stable offset stand, if they are in sight. */
  flag: number | null;
  stable: number | null;
  notes: Note[];
  said: string;
}

export function panelScene(frame: Frame, placed: Placed, em: number): PanelScene {
  const { partition, replica, broker, grid: window } = placed;
  const { highWatermark, lastStableOffset } = replica;
  const inSight = (offset: number | null) => (offset !== null && offset >= window.first ? window.x(offset) : null);
  const records = replica.records.filter(({ offset }) => offset >= window.first);
  const flag = inSight(highWatermark);
  const stable = inSight(lastStableOffset) === flag ? null : inSight(lastStableOffset);
  const cut = cutOffsets(frame, placed).filter((offset) => offset >= window.first);
  const tail = tailNote(frame, placed, records, cut);
  const note = stable === null ? logNote(frame, placed, flag, em) : noteAt(placed, [text.lastStable], stable, em);
  // Two notes share the line only where the first ends before the second begins.
  const notes = [tail === null || (note?.ends && note.x <= tail.x) ? note : null, tail].filter((one) => one !== null);
  const spans = spansOf(frame, placed, notes.length === 0, em);
  const fullRole = roleWords(replica, broker);
  // What follows a comma is a detail.
  const hasRoom = lengthOf(fullRole, smallText(em), { bold: true }) * 1.15 + 1.4 * em < placed.panel.width;
  const role = hasRoom ? fullRole : fullRole.replace(/,.*/, '');
  // Arrows run up and down right after the end of the log.
  const free = window.x(replica.logEndOffset) - window.x(window.first);
  const isCrossed = free < lengthOf(`${role} · ${text.membership.in}`, smallText(em));
  const isUnlabelled = replica.role === 'leader' && highWatermark !== null && note === null;
  const marks = [
    ...spans.flatMap(({ words, labelX }) => (labelX === null ? words : [])),
    ...marksOf(frame, replica).filter((mark) => !isCrossed || mark !== text.membership.in),
    ...(isUnlabelled && replica.records.length > 0 ? [text.flagAt(highWatermark)] : []),
    ...(window.hasNotes ? [] : notes.map(({ words }) => words)),
  ];
  const indent = free === 0 && replica.role !== 'offline' ? window.cellWidth : 0;
  return {
    ...placed,
    tone: Math.max(0, replica.leaderEpoch) % epochTones,
    role,
    indent,
    marks: fittingMarks({ role, indent, panel: placed.panel }, marks, em),
    warns: replica.membership !== 'in' || !['leads', 'follows'].includes(replica.standing),
    lit: replica.role === 'follower' && hasSign(frame, 'followers'),
    records: records.map((record) => ({
      ...cellName(record.name ?? '', window, em),
      offset: record.offset,
      fullName: record.name,
      mark: record.mark,
      lit: frame.focus.includes(`${partition.name}@${record.offset}`),
      tone: record.epoch % epochTones,
      state: recordState(record),
      doomed: isDoomed(partition, record),
      said: boardText.recordSaid(record),
    })),
    hasEarlier: replica.logStartOffset < Math.min(window.first, replica.logEndOffset),
    cut: cut.map((offset) => {
      const fullName = replica.cut?.find((one) => one.offset === offset)?.name;
      return { offset, fullName, ...cellName(fullName ?? '', window, em) };
    }),
    spans,
    flag,
    stable,
    notes: window.hasNotes ? (sequenceNotes(frame, placed, records) ?? notes) : [],
    said: [replicaSaid(frame, partition, replica, broker), ...spans.map(({ words }) => `${words}.`)].join(' '),
  };
}

/** What a leader lacks is not cut while that leader is down: another replica may be elected. */
const isDoomed = ({ replicas }: PartitionView, { diverges, mark }: RecordView): boolean =>
  mark === 'lost' || (diverges && replicas.some(({ named, role }) => named && role !== 'offline'));

/** What follows the role on its line: those of the marks that have room, the earlier ones first. */
export function fittingMarks(
  line: Pick<PanelScene, 'role' | 'indent' | 'panel'>,
  marks: readonly string[],
  em: number,
): string {
  const size = smallText(em);
  const room = (line.panel.width - line.indent - 1.4 * size) / 1.05 - lengthOf(line.role, size, { bold: true });
  return marks.reduce((kept, mark) => (lengthOf(`${kept} · ${mark}`, size) <= room ? `${kept} · ${mark}` : kept), '');
}

function roleWords(replica: ReplicaView, broker: BrokerView): string {
  if (replica.standing === 'leads') return text.leader;
  if (replica.standing === 'offline' && replica.named) return text.stillNamed;
  return roleOf(replica, broker);
}

function marksOf(frame: Frame, replica: ReplicaView): string[] {
  return [
    replica.adding && boardText.adding,
    replica.removing && boardText.removing,
    replica.inElr
      ? text.eligible
      : !replica.named &&
        (replica.role === 'offline' && replica.membership === 'in'
          ? text.stillInIsr
          : text.membership[replica.membership]),
    replica.standing === 'leads' && hasSign(frame, 'epochs') && boardText.epoch(replica.leaderEpoch),
    replica.preferred && hasSign(frame, 'preferred') && boardText.preferred,
    (frame.diskLayer || hasSign(frame, 'disks')) && boardText.flushed(replica.flushed),
  ].filter((mark) => typeof mark === 'string');
}

/** The longest wording that fits left of `x`; otherwise the shortest, right of it. */
function noteAt({ panel }: Placed, wordings: readonly string[], x: number, em: number): Note {
  const fitting = wordings.find((words) => lengthOf(words, smallText(em)) * 1.04 + 0.5 * em < x - panel.x);
  return { words: fitting ?? wordings.at(-1) ?? '', x, ends: fitting !== undefined, warns: false };
}

function logNote({ board, live, internals }: Frame, placed: Placed, flag: number | null, em: number): Note | null {
  const { partition, replica, grid: window } = placed;
  const { logEndOffset, highWatermark, leaderKnows } = replica;
  const atLeft = (words: string) => noteAt(placed, [words], window.x(window.first), em);
  if (logEndOffset <= window.first && replica.records.length > 0) return atLeft(text.endsOutOfSight(logEndOffset));
  if (replica.role === 'leader' && highWatermark !== null) {
    // The words would hide the heads of arrows right of the flag, and of a lagging follower's left of it. They then join the role.
    const isCrossed = partition.replicas.some(
      (one) =>
        one.role === 'follower' && one.logEndOffset < highWatermark && standsAbove(board, replica.broker, one.broker),
    );
    const note = flag === null || isCrossed || !window.hasNotes ? null : noteAt(placed, text.flag, flag, em);
    return note?.ends ? note : null;
  }
  if (live || internals || leaderKnows === null || leaderKnows < 0 || leaderKnows === logEndOffset) return null;
  return noteAt(placed, [text.leaderKnows(leaderKnows)], window.x(leaderKnows), em);
}

/** The leader's line of notes gives way to the records' sequence numbers while a caption speaks of them. */
function sequenceNotes(frame: Frame, { replica, grid }: Placed, records: readonly RecordView[]): Note[] | null {
  if (!replica.named || !hasSign(frame, 'sequences')) return null;
  return records.flatMap(({ offset, sequence }) =>
    sequence === undefined ? [] : { words: text.sequence(sequence), x: grid.x(offset), ends: false, warns: false },
  );
}

/** What is in danger at the end of a log. */
function tailNote(
  { board }: Frame,
  { partition, replica, grid }: Placed,
  records: readonly RecordView[],
  cut: readonly number[],
): Note | null {
  const note = (words: string, offset: number) => ({
    words: grid.hasNotes
      ? words
      : `${records.find((one) => one.offset === offset)?.name ?? offsets(offset, 1)} ${words}`,
    x: grid.x(offset),
    ends: false,
    warns: true,
  });
  const isRecord = (one: RecordView) => (other: RecordView) => one.producer === other.producer && one.n === other.n;
  if (cut[0] !== undefined) return note(text.truncated, cut[0]);
  const doomed = records.find((record) => isDoomed(partition, record));
  const fate = board.rulesOff.length === 0 ? text.diverges : text.differs;
  if (doomed !== undefined) return note(doomed.mark === 'lost' ? text.lost : fate, doomed.offset);
  if (replica.role !== 'offline') return null;
  const elsewhere = partition.replicas.flatMap((other) => (other === replica ? [] : other.records));
  const alone = records.find((record) => !elsewhere.some(isRecord(record)));
  return alone === undefined ? null : note(text.onlyHere, alone.offset);
}

function cutOffsets({ board, happened }: Frame, { partition, replica, grid, panel }: Placed): number[] {
  const last = happened.findLast(
    ({ event }) =>
      (event.kind === 'truncated' || event.kind === 'copied' || event.kind === 'appended') &&
      event.partition === partition.name &&
      event.broker === replica.broker,
  );
  if (last?.event.kind !== 'truncated' || board.time - last.time > CUT_SHOWN) return [];
  const { from, to } = last.event;
  // The label of its fetch stands after them.
  const room = Math.max(1, Math.floor((panel.x + panel.width - grid.labelWidth - grid.x(to)) / grid.cellWidth));
  return Array.from({ length: Math.min(from - to, room) }, (_, index) => to + index);
}
