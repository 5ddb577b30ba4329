// Implements the part of the engine's interface that it takes to play one story from a reel. The other methods are missing: the
// store never calls them, because it queues whatever needs them until the real engine has loaded (`EngineHost.recorded`).

import type { Engine, EngineHost, PendingRun, Session } from './engine';
import type { Answer, ExplainedMetric, LogLine, Narration } from './explain';
import type { Question } from './question';
import type { RecordedAct, Reel, ReelFrame } from './reel';
import { lastWhere } from './sorted';
import type { Board, Lanes, Mark, StoryListing, TimedEvent, TimelinePart } from './view';
import type { Viewport } from './viewport';

/** `stories` is the list of shipped stories, or empty until that is loaded. */
export function hostForReel(
  reel: Reel,
  stories: readonly StoryListing[],
  callbacks: NonNullable<EngineHost['recorded']>,
): EngineHost {
  return {
    engine: engineForReel(reel, stories),
    recorded: callbacks,
    restart() {},
    onRestart: () => () => {},
    isDead: () => false,
  };
}

function engineForReel(reel: Reel, stories: readonly StoryListing[]): Engine {
  const known = [reel.listing, ...(reel.next === null ? [] : [reel.next])];
  const engine: Partial<Engine> = {
    engineVersion: () => reel.engine,
    stories: () => (stories.length > 0 ? [...stories] : known),
    commands: () => [],
    momentKinds: () => reel.kinds,
    purposes: () => [],
    rules: () => [],
    eventRules: () => [],
    storyText: () => reel.text,
    open: () => new RecordedSession(reel) as Partial<Session> as Session,
  };
  return engine as Engine;
}

const needsEngine = () => new Error('This is not on the reel; it needs the engine.');

type StartedAct = PendingRun & { act: RecordedAct };

export class RecordedSession implements Partial<Session> {
  #reel: Reel;
  #frame: ReelFrame;

  constructor(reel: Reel) {
    this.#reel = reel;
    this.#frame = reel.frames[0] as ReelFrame;
  }

  timeline(from = 0): TimelinePart {
    const { timeline } = this.#reel;
    if (from === 0) return timeline;
    const later = <T extends { position: number }>(all: T[]) => all.filter(({ position }) => position >= from);
    return {
      ...timeline,
      // A moment is four numbers, of which the first is its position. Keep or drop all four.
      moments: timeline.moments.filter((_, i, all) => (all[i - (i % 4)] as number) >= from),
      captions: later(timeline.captions),
      acts: later(timeline.acts),
      findings: later(timeline.findings),
    };
  }

  /** Each partition's history for the time line. Shipped stories are short, so nothing is merged by column. */
  lanes(_edges: Float64Array, _perMark: number, full: Uint32Array, others: Uint32Array): Lanes {
    const { lanes, clients } = this.#reel.lanes;
    const lanesOf = (index: number) => lanes.filter(({ partition }) => partition === index);
    return {
      lanes: [...[...full].flatMap(lanesOf), ...[...others].flatMap(lanesOf).map((lane) => ({ ...lane, offsets: [] }))],
      clients: clients.filter(({ partition }) => partition === null || full.includes(partition)),
    };
  }

  holds(position: number): boolean {
    return this.#frameAtOrBefore(position)?.position === position;
  }

  lasts(position: number): number {
    return this.#frameAtOrBefore(position)?.lasts ?? Number.POSITIVE_INFINITY;
  }

  board(position: number, viewport: Viewport): Board {
    const frame = this.#frameAtOrBefore(position);
    if (frame?.position !== position) throw needsEngine();
    this.#frame = frame;
    return clipToViewport(frame.content().board, viewport);
  }

  positionAt(time: number): Mark {
    const { position, time: at } = lastWhere(this.#reel.frames, (frame) => frame.time <= time) ?? this.#frame;
    return { position, time: at };
  }

  happened(position: number, count: number): TimedEvent[] {
    const upTo = this.#reel.happened.filter((one) => one.position <= position);
    // Like the engine, never split the events of one instant.
    const oldestTime = upTo.at(-count)?.time;
    const first =
      count === 0 ? upTo.length : oldestTime === undefined ? 0 : upTo.findIndex(({ time }) => time === oldestTime);
    return upTo.slice(first);
  }

  log(position: number, count: number): LogLine[] {
    const from = this.happened(position, count)[0]?.position ?? Number.POSITIVE_INFINITY;
    const frames = this.#reel.frames.filter((frame) => frame.position >= from && frame.position <= position);
    // A line that later events extend is recorded again at each of them. Only its newest form counts.
    const isExtendedBy = (line: LogLine, next?: LogLine) =>
      next !== undefined && next.position <= line.lastPosition && next.lastPosition > line.lastPosition;
    return frames.flatMap(({ content }) => content().lines).filter((line, i, all) => !isExtendedBy(line, all[i + 1]));
  }

  answer(question: Question): Answer | null {
    const isRecorded = question.kind === 'high-watermark' && question.broker === undefined;
    return isRecorded ? (this.#frame.content().why[question.partition] ?? null) : null;
  }

  inspect(): null {
    return null;
  }

  narration(position: number): Narration | null {
    return this.#frameAtOrBefore(position)?.content().narration ?? null;
  }

  suggestion(): null {
    return null;
  }

  text(): string {
    return this.#reel.text;
  }

  byHand(): string {
    return this.#reel.byHand ?? '';
  }

  partitionFor(): undefined {}

  explainMetrics(): ExplainedMetric[] {
    return [];
  }

  placeOfRecorded(line: string): Mark | null {
    return this.#reel.firstActs?.find((act) => act.line === line)?.at ?? null;
  }

  /** `lines` may begin with the wait that leads from the position to the act's time. */
  startAct(position: number, lines: string): StartedAct {
    const line = lines.split('\n').at(-1);
    const act = this.#reel.firstActs?.find((act) => act.line === line && act.at.position === position);
    if (act === undefined) throw needsEngine();
    return { act, advance: () => true, free() {} } as Partial<StartedAct> as StartedAct;
  }

  finishAct(_position: number, { act }: StartedAct): Mark {
    this.#reel = act.reel();
    return act.end;
  }

  free(): void {}

  #frameAtOrBefore(position: number): ReelFrame | undefined {
    return lastWhere(this.#reel.frames, (frame) => frame.position <= position);
  }
}

/** Trims a reel's full board to what the engine would return for this viewport. */
export function clipToViewport(
  board: Board,
  { records, open, idle, fields, message: selectedMessage }: Viewport,
): Board {
  // The engine adds the ledger's fields only if records are requested, and those of logs and reads only for open partitions.
  const without = <T>(field: keyof T, one: T, isKept = records > 0): T =>
    isKept ? one : { ...one, [field]: undefined };
  const isAnnotated = (name: string) => records > 0 && open.includes(name);
  return {
    ...without('rawClients', board),
    producers: board.producers.map((producer) => without('told', producer)),
    consumers: board.consumers.map((consumer) => {
      const read = (consumer.read ?? []).filter(({ partition }) => isAnnotated(partition));
      return without(
        'read',
        { ...consumer, read },
        board.partitions.some(({ name }) => isAnnotated(name)),
      );
    }),
    partitions: board.partitions.map((partition) => ({
      ...without('lost', partition, isAnnotated(partition.name)),
      replicas: partition.replicas.map((replica) => ({
        ...without('cut', replica, isAnnotated(partition.name)),
        records: open.includes(partition.name)
          ? replica.records.slice(Math.max(0, replica.records.length - records))
          : [],
      })),
    })),
    messages: board.messages
      .filter((message) => idle || !message.idle || message.key === selectedMessage)
      .map((message) => ({ ...message, parts: message.parts.map((part) => without('names', part)) }))
      .map((message) =>
        message.key === selectedMessage ? message : { ...message, fields: message.fields.slice(0, fields) },
      ),
  };
}
