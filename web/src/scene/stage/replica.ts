// Lays out one replica's panel on the stage: its role, the cells of its records, its high watermark and short notes. A `tone` is
// the index of a leader epoch's colour. `replica.named` means that the controller names this replica as the leader. `hasSign` asks
// whether the caption is about a subject.

import type { BrokerView, PartitionView, RecordView, ReplicaView } from '../../engine/view';
import { CUT_SHOWN } from '../../model/recent_events';
import { boardText } from '../../text/board';
import { offsets } from '../../text/quantity';
import { stageText as text } from '../../text/stage';
import { epochTones } from '../../tokens/tokens';
import type { Frame } from '../frame';
import { describeReplica, type RecordState, recordState, roleOf } from '../replica';
import { textWidth } from '../text_width';
import { CELL_EDGES, type Grid, MONO, type PlacedReplica, shortName } from './grid';
import { smallText } from './layout';
import { isRowAbove } from './selection';
import { type SpanScene, spansOf } from './spans';
import { hasSign } from './subjects';

/** The name shown in a record's cell. Empty if the record has none or it does not fit. */
export interface CellName {
  name: string;
  /** Font size in px. */
  size: number;
}

/** Shortens a record's name to its cell, and picks the largest font size that fits. */
export function cellName(full: string, { letters, text, cellWidth, isInline }: Grid, em: number): CellName {
  const name = letters < Math.min(3, full.length) ? '' : shortName(full, letters);
  const fitting = isInline ? 0 : Math.floor((cellWidth - CELL_EDGES) / (MONO * name.length));
  return { name, size: Math.max(smallText(em), Math.min(text, fitting)) };
}

/** A record's cell. `view` is the record as the engine describes it. */
export interface RecordScene extends CellName {
  view: RecordView;
  offset: number;
  highlighted: boolean;
  tone: number;
  state: RecordState;
  /** It is lost or will be truncated. */
  doomed: boolean;
  /** A word shown below the offset, such as "commit" on a transaction marker. */
  word?: string | undefined;
}

/** A note below the cells. It ends at `x` if `ends` is set, and otherwise begins there. */
export interface Note {
  words: string;
  x: number;
  ends: boolean;
  warns: boolean;
}

export interface PanelScene extends PlacedReplica {
  tone: number;
  role: string;
  /** The text after the role, such as " · in sync · epoch 2". */
  marks: string;
  /** px by which the role is indented to avoid an arrow in the first column. */
  indent: number;
  warns: boolean;
  highlighted: boolean;
  records: RecordScene[];
  /** Whether earlier records are scrolled out of view. */
  hasEarlier: boolean;
  /** Records that were truncated a moment ago. */
  cut: (CellName & { offset: number; fullName: string | undefined })[];
  spans: SpanScene[];
  /** The x coordinates of the high watermark and the last stable offset; null if they are out of view. */
  flag: number | null;
  stable: number | null;
  notes: Note[];
  description: string;
}

/** Everything that is drawn in one replica's panel. */
export function panelScene(placed: PlacedReplica): PanelScene {
  const { frame, em, partition, replica, broker, grid } = placed;
  const { highWatermark, lastStableOffset } = replica;
  const visibleX = (offset: number | null) => (offset !== null && offset >= grid.first ? grid.x(offset) : null);
  const records = replica.records.filter(({ offset }) => offset >= grid.first);
  const flag = visibleX(highWatermark);
  const stable = visibleX(lastStableOffset) === flag ? null : visibleX(lastStableOffset);
  const cut = truncatedOffsets(placed).filter((offset) => offset >= grid.first);
  const tail = tailNote(placed, records, cut);
  const note = stable === null ? logNote(placed, flag) : noteAt(placed, [text.lastStable], stable);
  // Two notes share the line only where the first ends before the second begins.
  const notes = [tail === null || (note?.ends && note.x <= tail.x) ? note : null, tail].filter((one) => one !== null);
  const spans = spansOf(placed, notes.length === 0);
  const fullRole = roleWords(replica, broker);
  // If the role does not fit, the detail after its comma is dropped.
  const hasRoom = textWidth(fullRole, smallText(em), { bold: true }) * 1.15 + 1.4 * em < placed.panel.width;
  const role = hasRoom ? fullRole : fullRole.replace(/,.*/, '');
  // Fetch arrows pass just after the end of the log, so they would cross a role that is longer than the log.
  const logWidth = grid.x(replica.logEndOffset) - grid.x(grid.first);
  const isCrossed = logWidth < textWidth(`${role} · ${text.membership.in}`, smallText(em));
  const lacksWatermarkLabel = replica.role === 'leader' && highWatermark !== null && note === null;
  const marks = [
    ...spans.flatMap(({ words, labelX }) => (labelX === null ? words : [])),
    ...factsAfterRole(frame, replica).filter((mark) => !isCrossed || mark !== text.membership.in),
    ...(lacksWatermarkLabel && replica.records.length > 0 ? [text.flagAt(highWatermark)] : []),
    ...(grid.hasNotes ? [] : notes.map(({ words }) => words)),
  ];
  const indent = logWidth === 0 && replica.role !== 'offline' ? grid.cellWidth : 0;
  return {
    ...placed,
    tone: Math.max(0, replica.leaderEpoch) % epochTones,
    role,
    indent,
    marks: fittingMarks(placed, role, indent, marks),
    warns: replica.membership !== 'in' || !['leads', 'follows'].includes(replica.standing),
    highlighted: replica.role === 'follower' && hasSign(frame, 'followers'),
    records: records.map((record) => ({
      ...cellName(record.name ?? '', grid, em),
      view: record,
      offset: record.offset,
      highlighted: frame.focus.includes(`${partition.name}@${record.offset}`),
      tone: record.epoch % epochTones,
      state: recordState(record),
      doomed: isDoomed(partition, record),
    })),
    hasEarlier: replica.logStartOffset < Math.min(grid.first, replica.logEndOffset),
    cut: cut.map((offset) => {
      const fullName = replica.cut?.find((one) => one.offset === offset)?.name;
      return { offset, fullName, ...cellName(fullName ?? '', grid, em) };
    }),
    spans,
    flag,
    stable,
    notes: grid.hasNotes ? (sequenceNotes(placed, records) ?? notes) : [],
    description: [...describeReplica(frame, partition, replica, broker), ...spans.map(({ words }) => `${words}.`)].join(
      ' ',
    ),
  };
}

/**
 * Whether a record is lost or will be truncated. A diverging record does not count while the leader is down, because another
 * replica may be elected.
 */
const isDoomed = ({ replicas }: PartitionView, { diverges, mark }: RecordView): boolean =>
  mark === 'lost' || (diverges && replicas.some(({ named, role }) => named && role !== 'offline'));

/** Joins as many of `marks` as fit after the role. Earlier ones have priority. */
export function fittingMarks(
  { panel, em }: PlacedReplica,
  role: string,
  indent: number,
  marks: readonly string[],
): string {
  const size = smallText(em);
  const width = (panel.width - indent - 1.4 * size) / 1.05 - textWidth(role, size, { bold: true });
  return marks.reduce((kept, mark) => (textWidth(`${kept} · ${mark}`, size) <= width ? `${kept} · ${mark}` : kept), '');
}

function roleWords(replica: ReplicaView, broker: BrokerView): string {
  if (replica.standing === 'leads') return text.leader;
  if (replica.standing === 'offline' && replica.named) return text.stillNamed;
  return roleOf(replica, broker);
}

/** The facts shown after a replica's role. Some appear only while the caption is about them. */
function factsAfterRole(frame: Frame, replica: ReplicaView): string[] {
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
function noteAt({ panel, em }: PlacedReplica, wordings: readonly string[], x: number): Note {
  const fitting = wordings.find((words) => textWidth(words, smallText(em)) * 1.04 + 0.5 * em < x - panel.x);
  return { words: fitting ?? wordings.at(-1) ?? '', x, ends: fitting !== undefined, warns: false };
}

/**
 * The note below a log: where it ends if that is out of view, else the label of a leader's high watermark, or the offset that the
 * leader knows for a follower.
 */
function logNote(placed: PlacedReplica, flag: number | null): Note | null {
  const { frame, partition, replica, grid } = placed;
  const { logEndOffset, highWatermark, leaderKnows } = replica;
  if (logEndOffset <= grid.first && replica.records.length > 0)
    return noteAt(placed, [text.endsOutOfSight(logEndOffset)], grid.x(0));
  if (replica.role === 'leader' && highWatermark !== null) {
    // The label would hide the arrow of a lagging follower below. In that case `panelScene` puts it after the role.
    const lagging = partition.replicas.filter((one) => one.role === 'follower' && one.logEndOffset < highWatermark);
    const isCrossed = lagging.some(({ broker }) => isRowAbove(frame.board, replica.broker, broker));
    const note = flag === null || isCrossed || !grid.hasNotes ? null : noteAt(placed, text.flag, flag);
    return note?.ends ? note : null;
  }
  if (frame.live || frame.internals || leaderKnows === null || leaderKnows < 0 || leaderKnows === logEndOffset)
    return null;
  return noteAt(placed, [text.leaderKnows(leaderKnows)], grid.x(leaderKnows));
}

/** While a caption is about sequence numbers, they replace the leader's notes. */
function sequenceNotes({ frame, replica, grid }: PlacedReplica, records: readonly RecordView[]): Note[] | null {
  if (!replica.named || !hasSign(frame, 'sequences')) return null;
  return records.flatMap(({ offset, sequence }) =>
    sequence === undefined ? [] : { words: text.sequence(sequence), x: grid.x(offset), ends: false, warns: false },
  );
}

/** The warning at the end of a log, for records that were truncated, are lost, diverge, or exist only on this offline replica. */
function tailNote({ frame, partition, replica, grid }: PlacedReplica, records: RecordView[], cut: number[]) {
  const note = (words: string, offset: number): Note => {
    const name = records.find((one) => one.offset === offset)?.name ?? offsets(offset, 1);
    return { words: grid.hasNotes ? words : `${name} ${words}`, x: grid.x(offset), ends: false, warns: true };
  };
  const isCopyOf = (one: RecordView) => (other: RecordView) => one.producer === other.producer && one.n === other.n;
  if (cut[0] !== undefined) return note(text.truncated, cut[0]);
  const doomed = records.find((record) => isDoomed(partition, record));
  const divergenceText = frame.board.rulesOff.length === 0 ? text.diverges : text.differs;
  if (doomed !== undefined) return note(doomed.mark === 'lost' ? text.lost : divergenceText, doomed.offset);
  if (replica.role !== 'offline') return null;
  const elsewhere = partition.replicas.flatMap((other) => (other === replica ? [] : other.records));
  const onlyHere = records.find((record) => !elsewhere.some(isCopyOf(record)));
  return onlyHere === undefined ? null : note(text.onlyHere, onlyHere.offset);
}

/** The offsets that this replica has just truncated, as many as fit. */
function truncatedOffsets({ frame: { board, happened }, partition, replica, grid, panel }: PlacedReplica): number[] {
  const last = happened.findLast(
    ({ event }) =>
      (event.kind === 'truncated' || event.kind === 'copied' || event.kind === 'appended') &&
      event.partition === partition.name &&
      event.broker === replica.broker,
  );
  if (last?.event.kind !== 'truncated' || board.time - last.time > CUT_SHOWN) return [];
  const { from, to } = last.event;
  // Leave space for the fetch label after them.
  const available = Math.max(1, Math.floor((panel.x + panel.width - grid.labelWidth - grid.x(to)) / grid.cellWidth));
  return Array.from({ length: Math.min(from - to, available) }, (_, index) => to + index);
}
