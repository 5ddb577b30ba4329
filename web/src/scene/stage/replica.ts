// Lays out one replica's panel, the box of its log: a line with its role and details, a cell for each record, the flag
// of its high watermark, and notes below the cells. `em` is the font size in px. In the engine's view, `replica.named`
// means that the controller names it as the leader, and `replica.standing` compares its own idea of its role with the
// controller's. The caption is the text that explains the picture. Spans are labelled brackets along the log.
// `wordings` are alternative texts.

import type { PartitionView, RecordView } from '../../engine/view';
import { TRUNCATED_VISIBLE_MICROS } from '../../model/run/recent_events';
import { stageWords as text } from '../../text/labels/stage';
import { offsetRange } from '../../text/phrases';
import { right } from '../geometry';
import { describeReplica, epochColorOf, type RecordState, recordState } from '../replica';
import { MONO_CHAR_WIDTH } from '../text_width';
import { CELL_EDGES, type PlacedReplica, shortName } from './grid';
import { LABEL_SAFETY, labelWidth, smallFontSize } from './layout';
import { fitRoleDetails, type RoleLine, roleDetailsOf, roleOf } from './role';
import { isRowAbove } from './selection';
import { type SpanScene, spansOf } from './spans';
import { isCaptionAbout } from './subjects';

/** The name shown in a record's cell, and its font size in px. Empty if the record has none or it does not fit. */
export type CellName = { name: string; fontSize: number };

/** A record's cell. `view` is the record as the engine describes it. */
export interface RecordScene extends CellName {
  view: RecordView;
  offset: number;
  isHighlighted: boolean;
  epochColor: number;
  state: RecordState;
  /** It is lost or will be truncated. */
  isDoomed: boolean;
  /** A word shown below the offset, such as "commit" on a transaction marker. */
  kindLabel?: string | undefined;
}

/** A line of text below the cells, such as "high watermark" or "lost". */
export interface Note {
  label: string;
  x: number;
  /** Whether the label ends at `x` instead of beginning there. */
  endsAtX: boolean;
  isWarning: boolean;
}

export interface PanelScene extends RoleLine {
  epochColor: number;
  isWarning: boolean;
  isHighlighted: boolean;
  records: RecordScene[];
  /** Whether earlier records are scrolled out of view. */
  hasHiddenRecords: boolean;
  /** Records that were truncated a moment ago. */
  truncatedRecords: (CellName & { offset: number; x: number; fullName: string | undefined })[];
  spans: SpanScene[];
  /** Each is null if its offset is out of view. `lastStableX` is also null if it equals `highWatermarkX`. */
  highWatermarkX: number | null;
  lastStableX: number | null;
  notes: Note[];
  description: string;
}

/** A name shortened to fewer characters says nothing. */
const MIN_NAME_LENGTH = 3;
/** In em: the width of a panel in which the high watermark fits after any role. */
const LONG_ROLE_LINE = 30;

/** Shortens a record's name to its cell, and picks the largest font size that fits. */
export function cellName(fullName: string, { grid, em }: PlacedReplica): CellName {
  const { maxNameLength, cellWidth, isInline } = grid;
  const name = maxNameLength < Math.min(MIN_NAME_LENGTH, fullName.length) ? '' : shortName(fullName, maxNameLength);
  const fittingSize = isInline ? 0 : Math.floor((cellWidth - CELL_EDGES) / (MONO_CHAR_WIDTH * name.length));
  return { name, fontSize: Math.max(smallFontSize(em), Math.min(grid.fontSize, fittingSize)) };
}

const isStoryAboutFlag = ({ frame }: PlacedReplica) => !frame.isFreePlay && isCaptionAbout(frame, 'high-watermark');

export function panelScene(placed: PlacedReplica): PanelScene {
  const { frame, em, partition, replica, broker, grid, rect } = placed;
  const { highWatermark, lastStableOffset, logEndOffset } = replica;
  const visibleX = (offset: number | null) => (offset !== null && offset >= grid.firstOffset ? grid.xOf(offset) : null);
  const records = replica.records.filter(({ offset }) => offset >= grid.firstOffset);
  const truncatedRecords = truncatedRecordsOf(placed);
  const highWatermarkX = visibleX(highWatermark);
  const lastStableX = visibleX(lastStableOffset) === highWatermarkX ? null : visibleX(lastStableOffset);

  const warning = tailWarning(placed, records, truncatedRecords[0]?.offset);
  // Next to a warning, the flag's label would be read with it as one phrase. It follows the role, if that has space.
  const flagLabelX = warning?.x === highWatermarkX && rect.width > LONG_ROLE_LINE * em ? null : highWatermarkX;
  const note = lastStableX === null ? logNote(placed, flagLabelX) : noteAt(placed, [text.lastStable], lastStableX);
  const noteAvoidsWarning = warning === null || (note?.endsAtX && note.x <= warning.x);
  const notes = [noteAvoidsWarning ? note : null, warning].filter((candidate) => candidate !== null);
  const spans = spansOf(placed, notes);
  const hasTextBelow = warning !== null || spans.some(({ kind }) => kind === 'behind');

  const role = roleOf(placed);
  // Fetch arrows pass just after the end of the log. "In sync" is left out where they would cross it, and then for
  // all followers, because one without it would seem to be out of the ISR.
  const inSyncFollowers = partition.replicas.filter((peer) => peer.role === 'follower' && peer.membership === 'in');
  const shortestEnd = Math.min(logEndOffset, ...inSyncFollowers.map((peer) => peer.logEndOffset));
  const shortestWidth = grid.xOf(shortestEnd) - grid.xOf(grid.firstOffset);
  const arrowCrossesDetail = shortestWidth < labelWidth(`${role} · ${text.membership.in}`, em);
  const isFlagUnlabelled = replica.role === 'leader' && note === null && replica.records.length > 0;
  const isCaptionAboutFlag = isStoryAboutFlag(placed) && replica.role === 'follower';
  // Labels that found no place of their own follow the role too.
  const details = [
    ...spans.flatMap(({ label, labelX }) => (labelX === null ? label : [])),
    ...roleDetailsOf(placed).filter((detail) => !arrowCrossesDetail || detail !== text.membership.in),
    ...(highWatermark !== null && (isFlagUnlabelled || isCaptionAboutFlag)
      ? [text.flagAt({ offset: highWatermark })]
      : []),
    ...(grid.hasNotes ? [] : notes.map(({ label }) => label)),
  ];
  const shownNotes = grid.hasNotes ? (sequenceNotes(placed, records, hasTextBelow) ?? notes) : [];
  const isBelowTaken = shownNotes.length > 0 || spans.some(({ kind, labelX }) => kind === 'behind' && labelX !== null);
  const sentences = [...describeReplica(frame, partition, replica, broker), ...spans.map(({ label }) => `${label}.`)];
  return {
    ...placed,
    epochColor: epochColorOf(replica.leaderEpoch),
    role,
    obstacles: isBelowTaken ? [{ ...rect, y: rect.y + grid.cellsTop }] : [],
    roleDetails: fitRoleDetails({ ...placed, role }, details),
    isWarning: replica.membership !== 'in' || !['leads', 'follows'].includes(replica.standing),
    isHighlighted: replica.role === 'follower' && isCaptionAbout(frame, 'followers'),
    records: records.map((record) => ({
      ...cellName(record.name ?? '', placed),
      view: record,
      offset: record.offset,
      isHighlighted: frame.focus.includes(`${partition.name}@${record.offset}`),
      epochColor: epochColorOf(record.epoch),
      state: recordState(record),
      isDoomed: isDoomed(partition, record),
    })),
    hasHiddenRecords: replica.logStartOffset < Math.min(grid.firstOffset, logEndOffset),
    truncatedRecords,
    spans,
    highWatermarkX,
    lastStableX,
    notes: shownNotes,
    description: sentences.join(' '),
  };
}

/**
 * A diverging record is not doomed while the leader is down, because another replica may be elected. Nor is one that
 * was copied from the leader after the point of divergence, which happens only with a safety rule switched off.
 */
function isDoomed({ replicas, lost = [] }: PartitionView, record: RecordView): boolean {
  if (record.mark === 'lost') return true;
  const leader = replicas.find(({ named, role }) => named && role !== 'offline');
  // With a safety rule switched off, the leader may replace a lost record within one epoch, so that nothing diverges.
  const isLost = lost.some(({ name, offset }) => name === record.name && offset === record.offset);
  if (!(record.diverges || isLost) || leader === undefined) return false;
  const atLeader = leader.records.find(({ offset }) => offset === record.offset);
  return atLeader?.epoch !== record.epoch || !isSameRecord(atLeader, record);
}

/** A record is identified by its producer and its number `n` among that producer's records. */
const isSameRecord = (a: RecordView, b: RecordView) => a.producer === b.producer && a.n === b.n;

/** The longest wording that fits left of `x`, with half an em to spare; otherwise the shortest, right of it. */
function noteAt({ rect, em }: PlacedReplica, wordings: readonly string[], x: number): Note {
  const fitting = wordings.find((label) => labelWidth(label, em) * LABEL_SAFETY + 0.5 * em < x - rect.x);
  return { label: fitting ?? wordings.at(-1) ?? '', x, endsAtX: fitting !== undefined, isWarning: false };
}

/**
 * Says where a log ends if that is out of view. Otherwise it labels a leader's flag, or what the leader knows of a
 * follower.
 */
function logNote(placed: PlacedReplica, highWatermarkX: number | null): Note | null {
  const { frame, partition, replica, grid } = placed;
  const { logEndOffset, highWatermark, leaderKnows } = replica;
  if (logEndOffset <= grid.firstOffset && replica.records.length > 0)
    return noteAt(placed, [text.endsOutOfSight({ offset: logEndOffset })], grid.xOf(0));
  if (replica.role === 'leader' && highWatermark !== null) {
    const lagging = partition.replicas.filter((peer) => peer.role === 'follower' && peer.logEndOffset < highWatermark);
    const wouldHideArrow = lagging.some(({ broker }) => isRowAbove(frame.board, replica.broker, broker));
    const wordings = isStoryAboutFlag(placed) ? [text.flagAt({ offset: highWatermark })] : text.flag;
    const note = highWatermarkX === null ? null : noteAt(placed, wordings, highWatermarkX);
    return note?.endsAtX && grid.hasNotes && !wouldHideArrow ? note : null;
  }
  // `leaderKnows` is the follower's log end offset as the leader knows it, or -1 before its first fetch.
  const isOutdated = leaderKnows !== null && leaderKnows >= 0 && leaderKnows !== logEndOffset;
  if (!isOutdated || frame.isFreePlay || frame.internals) return null;
  return noteAt(placed, [text.leaderKnows({ offset: leaderKnows })], grid.xOf(leaderKnows));
}

/** While a caption is about sequence numbers, they replace the notes. A follower's warning or lag takes priority. */
function sequenceNotes({ frame, replica, grid }: PlacedReplica, records: readonly RecordView[], hasTextBelow: boolean) {
  if ((!replica.named && hasTextBelow) || !isCaptionAbout(frame, 'sequences')) return null;
  return records.flatMap(({ offset, sequence }) =>
    sequence === undefined
      ? []
      : { label: text.sequence({ number: sequence }), x: grid.xOf(offset), endsAtX: false, isWarning: false },
  );
}

/** The note for records that were truncated, are lost, diverge, or exist only on this offline replica. */
function tailWarning({ frame, partition, replica, grid }: PlacedReplica, records: RecordView[], truncatedAt?: number) {
  const warningAt = (offset: number, label: string): Note => {
    const name = records.find((record) => record.offset === offset)?.name ?? offsetRange(offset, 1);
    return { label: grid.hasNotes ? label : `${name} ${label}`, x: grid.xOf(offset), endsAtX: false, isWarning: true };
  };
  if (truncatedAt !== undefined) return warningAt(truncatedAt, text.truncated);
  const doomed = records.find((record) => isDoomed(partition, record));
  // With one of Kafka's safety rules switched off, a diverging record may stay, so its label promises no truncation.
  const divergenceLabel = frame.board.rulesOff.length === 0 ? text.diverges : text.differs;
  if (doomed !== undefined) return warningAt(doomed.offset, doomed.mark === 'lost' ? text.lost : divergenceLabel);
  if (replica.role !== 'offline') return null;
  const elsewhere = partition.replicas.flatMap((other) => (other === replica ? [] : other.records));
  const onlyHere = records.find((record) => !elsewhere.some((other) => isSameRecord(other, record)));
  return onlyHere === undefined ? null : warningAt(onlyHere.offset, text.onlyHere);
}

/** The records that this replica has just truncated, as many as fit before the fetch label. */
function truncatedRecordsOf(placed: PlacedReplica): PanelScene['truncatedRecords'] {
  const { frame, partition, replica, grid, rect } = placed;
  const lastChange = frame.recentEvents.findLast(({ event }) => {
    const changesLog = event.kind === 'truncated' || event.kind === 'copied' || event.kind === 'appended';
    return changesLog && event.partition === partition.name && event.broker === replica.broker;
  });
  if (lastChange?.event.kind !== 'truncated' || frame.board.time - lastChange.time > TRUNCATED_VISIBLE_MICROS)
    return [];
  const { from: oldEnd, to: newEnd } = lastChange.event;
  const fitting = Math.max(1, Math.floor((right(rect) - grid.fetchLabelWidth - grid.xOf(newEnd)) / grid.cellWidth));
  const offsets = Array.from({ length: Math.min(oldEnd - newEnd, fitting) }, (_, index) => newEnd + index);
  return offsets
    .filter((offset) => offset >= grid.firstOffset)
    .map((offset, index) => {
      const fullName = replica.cut?.find((truncated) => truncated.offset === offset)?.name;
      return { offset, x: grid.xOf(newEnd) + index * grid.cellWidth, fullName, ...cellName(fullName ?? '', placed) };
    });
}
