// What happened between two places of a run: captions, events, and the messages.

import type { ExportedEvents } from '../engine/explain';
import type { Caption, Travelled } from '../engine/view';
import type { Run } from '../model/run';

export interface Interval {
  from: number;
  to: number;
  captions: Caption[];
  events: ExportedEvents;
  travelled: Travelled[];
  /** Whether the interval was truncated. */
  more: boolean;
}

/** The limit for events and for messages. A larger diagram is unreadable. */
const MOST = 300;

export function intervalOf(run: Run, from: number, to: number, idleMessages: boolean): Interval {
  const events = run.exportEvents(from, to, MOST);
  const travelled = run.travelled(from, to, idleMessages, MOST + 1);
  return {
    from,
    to,
    captions: run.timeline.captions.filter(({ position }) => position >= from && position <= to),
    events,
    travelled: travelled.slice(0, MOST),
    more: events.truncated || travelled.length > MOST,
  };
}
