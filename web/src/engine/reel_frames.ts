// Reads a reel, which has one frame for each recorded position.

import type { Answer, Contact, DescribedBoard, LogLine, Narration, Stage } from '../../types/explain';
import type { Lanes, PartitionView, Place, Question, RecentEvent, ReplicaView, TimelinePart } from '../../types/view';
import type { Frames } from './frames';
import type { Recording, ReelFrame } from './reel';
import { lastWhere } from './sorted';
import type { Viewport } from './viewport';

export class ReelFrames implements Frames {
  constructor(private readonly reel: Recording) {}

  /** Whether `board` can show this position. */
  hasPosition(position: number): boolean {
    return this.#frameAt(position)?.position === position;
  }

  /** This position if the reel has it, or else the last one before it. */
  recordedPositionUpTo(position: number): number {
    return this.#frameAt(position)?.position ?? position;
  }

  /** Until when this position's board is right: the next position's time if the reel lacks it, else infinity. */
  validUntil(position: number): number {
    return this.#frameAt(position)?.validUntil ?? Number.POSITIVE_INFINITY;
  }

  timeline(): TimelinePart {
    return this.reel.timeline;
  }

  text(): string {
    return this.reel.text;
  }

  userActsText(): string {
    return this.reel.byHand ?? '';
  }

  narration(position: number): Narration | null {
    return this.#frameAt(position)?.content().narration ?? null;
  }

  latestEvents(position: number, count: number): RecentEvent[] {
    const events = count === 0 ? [] : this.reel.happened.filter((event) => event.position <= position);
    // Like the engine, return all the events that share the oldest one's time, even if that exceeds `count`.
    const oldestTime = events.at(-count)?.time ?? Number.NEGATIVE_INFINITY;
    return events.filter(({ time }) => time >= oldestTime);
  }

  /**
   * A lane is one partition's history on the timeline. Shipped stories are short, so no changes are merged to save
   * space.
   */
  lanes(_edges: Float64Array, _columnsPerMark: number, detailed: Uint32Array, others: Uint32Array): Lanes {
    const { lanes, clients, moments } = this.reel.lanes;
    const isDetailed = ({ partition }: { partition: number | null }) =>
      partition === null || detailed.includes(partition);
    const lanesOf = (indexes: Iterable<number>) =>
      [...indexes].flatMap((index) => lanes.filter(({ partition }) => partition === index));
    return {
      lanes: [...lanesOf(detailed), ...lanesOf(others).map((lane) => ({ ...lane, offsets: [] }))],
      clients: clients.filter(isDetailed),
      moments: moments.filter(isDetailed),
    };
  }

  board(position: number, viewport: Viewport): DescribedBoard {
    const frame = this.#frameAt(position);
    if (frame?.position !== position) throw new Error('This is not on the reel; it needs the engine.');
    return clipToViewport(frame.content().board, viewport);
  }

  positionAt(time: number): Place {
    const frame = lastWhere(this.reel.frames, (frame) => frame.time <= time) ?? (this.reel.frames[0] as ReelFrame);
    return { position: frame.position, time: frame.time };
  }

  log(position: number, count: number): LogLine[] {
    const oldest = this.latestEvents(position, count)[0]?.position ?? Number.POSITIVE_INFINITY;
    const frames = this.reel.frames.filter((frame) => frame.position >= oldest && frame.position <= position);
    // One line can sum up several events, and is recorded anew at each of them. Only its newest form is returned.
    const isExtendedBy = (line: LogLine, next?: LogLine) =>
      next !== undefined && next.position <= line.lastPosition && next.lastPosition > line.lastPosition;
    return frames.flatMap(({ content }) => content().lines).filter((line, i, all) => !isExtendedBy(line, all[i + 1]));
  }

  answerAt(position: number, question: Question): Answer | null {
    const isRecorded = question.kind === 'high-watermark' && question.broker === undefined;
    return isRecorded ? (this.#frameAt(position)?.content().why[question.partition] ?? null) : null;
  }

  /** The frame of this position, or else the last one before it. */
  #frameAt(position: number): ReelFrame | undefined {
    return lastWhere(this.reel.frames, (frame) => frame.position <= position);
  }
}

/** The engine includes this many records on each side of a landmark. */
const LANDMARK_REACH = 2;

function clipRecords(
  { records, logEndOffset }: ReplicaView,
  { landmarks = [], replicas }: PartitionView,
  viewport: Viewport,
) {
  const isBeside = (offset: number, landmark: number) =>
    offset >= landmark - LANDMARK_REACH && offset < landmark + LANDMARK_REACH;
  const survivors = replicas.flatMap(({ compaction }) => compaction?.survivors ?? []);
  const kept = records.filter(
    ({ offset }) =>
      offset >= logEndOffset - viewport.records ||
      (viewport.landmarks && (survivors.includes(offset) || landmarks.some((landmark) => isBeside(offset, landmark)))),
  );
  return viewport.omitsContents ? kept.map((record) => ({ ...record, value: record.value && '', headers: [] })) : kept;
}

/**
 * Trims a reel's full board to what the engine would return for this viewport (the part of the board that the page asks
 * for). It keeps what `briefProducers` and `omitsUsualDelays` omit, which is never drawn.
 */
export function clipToViewport({ stage, ...board }: DescribedBoard, viewport: Viewport): DescribedBoard {
  // The fields that describe single records are present only if records are requested; those about a partition, only
  // if its log is shown.
  const hasRecords = viewport.records > 0;
  const showsLog = (partition: string) => hasRecords && viewport.openPartitions.includes(partition);
  const showsAnyLog = board.partitions.some(({ name }) => showsLog(name));
  const tapes = board.tapes?.partitions.map(({ partition }) => partition) ?? [];
  const maxFields = viewport.omitsContents ? 0 : viewport.maxFields;
  const omitUnless = <T>(isKept: boolean, fields: (keyof T)[], object: T): T =>
    isKept ? object : { ...object, ...Object.fromEntries(fields.map((field) => [field, undefined])) };
  return {
    ...omitUnless(
      hasRecords,
      ['ackTimes', 'rawClients', 'sends', 'stalledCount', 'tally', 'tapes', 'tallyWithoutForecasts'],
      board,
    ),
    producers: board.producers.map((producer) => omitUnless(hasRecords, ['sends', 'tally'], producer)),
    consumers: board.consumers.map((consumer) => {
      const read = (consumer.read ?? []).filter(({ partition }) => showsLog(partition));
      return omitUnless(showsAnyLog, ['read'], { ...consumer, read });
    }),
    partitions: board.partitions.map((partition) => ({
      ...omitUnless(
        showsLog(partition.name),
        ['lost', 'committed', 'refused'],
        omitUnless(
          showsLog(partition.name) && viewport.landmarks === true,
          ['landmarks'],
          omitUnless(hasRecords, ['stalledSince'], partition),
        ),
      ),
      replicas: partition.replicas.map((replica) => ({
        ...omitUnless(
          showsLog(partition.name),
          ['cut'],
          omitUnless(showsLog(partition.name) && viewport.landmarks === true, ['compaction'], replica),
        ),
        records: showsLog(partition.name) ? clipRecords(replica, partition, viewport) : [],
      })),
    })),
    messages: board.messages
      .filter(({ idle, key }) => viewport.routineMessages || !idle || key === viewport.selectedMessage)
      .map((message) => ({
        ...message,
        parts: message.parts.map((part) => omitUnless(hasRecords, ['names'], part)),
        fields: message.key === viewport.selectedMessage ? message.fields : message.fields.slice(0, maxFields),
      })),
    ...(stage &&
      hasRecords && { stage: withLogsOf(viewport.outlook ? stage : withoutOutlook(stage), showsLog, tapes) }),
  };
}

const withoutOutlook = ({ prospects: _, admissions: __, ...stage }: Stage): Stage => stage;

function withLogsOf(stage: Stage, showsLog: (partition: string) => boolean, tapes: string[]): Stage {
  const isDrawn = (partition: string) => showsLog(partition) || tapes.includes(partition);
  const withContacts = (contacts: Contact[]) => (contacts.length > 0 ? { contacts } : {});
  const clients = stage.clients.map(({ contacts = [], ...client }) => ({
    ...client,
    // A raw client's contact comes from its request, whatever is drawn.
    ...withContacts(contacts.filter(({ partition }) => client.kind === 'raw' || isDrawn(partition))),
    records: client.records.filter(({ result: { partition } }) => partition === undefined || showsLog(partition)),
  }));
  return { ...stage, clients, partitions: stage.partitions.filter(({ name }) => showsLog(name)) };
}
