// A track maps the slider of a figure to frames. The story's captions are its stops, at the values 0, 1, 2 and so on.
// Between two stops, a message's flight gets about as much of the slider as a wait of many seconds, because in Kafka
// the one takes less than a millisecond and no linear scale could show both.

import { lastWhere } from '../../src/engine/sorted';
import { captionStop, type Timeline } from '../../src/engine/timeline';
import { captionAt } from '../../src/model/playback/grouping';
import { openingPlace } from '../../src/model/run/opening_place';
import { parseMicros } from '../../src/model/run/parse_time';
import { eventsNeeded } from '../../src/model/run/recent_events';
import type { AnyRun } from '../../src/model/run/reel_run';
import type { Frame } from '../../src/scene/frame';
import { clamp, sum } from '../../src/scene/geometry';
import { isAboutRecords } from '../../src/scene/parts/speech';
import { isLayerDrawn } from '../../src/scene/parts/subjects';
import type { Words } from '../../src/text/words';
import type { Caption, LayerName, MessageView, Place } from '../../types/view';
import { figureViewport, shownPositions, showsHeartbeats } from '../shared/figure_positions';
import { figureFrame } from './figure_frame';

/** From the value `start` to `end`, one board is shown while the time runs from the frame's to `endTime`. */
export interface Segment {
  start: number;
  end: number;
  frame: Frame;
  endTime: number;
}

export interface Track {
  timeline: Timeline;
  /** The frame at each stop. There is at least one. */
  stops: Frame[];
  segments: Segment[];
  /** For each caption, the first position at which it is no longer known to be true. */
  captionEnds: number[];
}

/** On each side of a stop the picture stands still for this much of the slider, so that the stop is easy to hit. */
const STOP_MARGIN = 0.08;
/** The share of the slider that time itself gets between two stops, where a message's flight gets 1. */
const WAIT_WEIGHT = { short: 0.25, long: 3 };
const LONG_WAIT_MICROS = 1_000_000;

function withHeartbeats(frame: Frame): Frame {
  const { board } = frame;
  if (!showsHeartbeats(board)) return frame;
  const isShown = (message: MessageView) => message.kind === 'heartbeat' || (isAboutRecords(message) && !message.idle);
  return { ...frame, idleMessages: true, board: { ...board, messages: board.messages.filter(isShown) } };
}

/** For a run that is shown without its captions: the positions to stop at, and the layers to draw. */
interface Uncaptioned {
  stops: readonly number[];
  layers: LayerName[];
  /** Frames between stops take long to read, so only those on the way to the stop with this index are. */
  nextStop: number;
}

/** Reads all frames of a run. Throws if it has too many partitions. */
export function trackOf(words: Words, run: AnyRun, uncaptioned?: Uncaptioned): Track {
  const { timeline, frames } = run;
  const positions = shownPositions(frames, frames.timeline(0));
  const viewport = figureViewport(timeline.partitions);
  const frameAt = (position: number, caption: Caption | null) => {
    const board = run.board(position, viewport);
    const recentEvents = frames.latestEvents(position, eventsNeeded(timeline, board));
    if (uncaptioned)
      return figureFrame({ words, board: { ...board, layers: uncaptioned.layers }, timeline, recentEvents });
    return withHeartbeats(figureFrame({ words, board, timeline, caption, recentEvents }));
  };
  const stops =
    uncaptioned?.stops.map((position) => frameAt(position, null)) ??
    stopsOf(run).map(({ position, time, caption }) => ({ ...frameAt(position, caption), time }));
  const segments = stops.flatMap((stop, index): Segment[] => {
    const rest = { start: index - STOP_MARGIN, end: index + STOP_MARGIN, frame: stop, endTime: stop.time };
    const next = stops[index + 1];
    if (next === undefined) return [rest];
    const between = (uncaptioned && uncaptioned.nextStop !== index + 1 ? [] : positions)
      .filter((position) => position > stop.board.position && position <= next.board.position)
      .map((position) => frameAt(position, captionAt(timeline, position)));
    return [rest, ...stretch([stop, ...between], next.time, rest.end, 1 - 2 * STOP_MARGIN)];
  });
  return {
    timeline,
    stops,
    segments,
    captionEnds: run.session === null ? run.reel.captionEnds : run.session.captionEnds(Float64Array.from(positions)),
  };
}

/**
 * The caption to show with a frame: the frame's own, from its stop for as long as it is true. The stage keeps what that
 * caption has put into focus, so that the picture does not flicker.
 */
export function trueCaption({ timeline, captionEnds }: Track, frame: Frame): Caption | null {
  const { position } = frame.board;
  const isTrue = (caption: Caption, index: number) =>
    caption === frame.caption && captionStop(caption).position <= position && position < (captionEnds[index] ?? 0);
  return timeline.captions.find(isTrue) ?? null;
}

/** The captions' stops. A story with fewer than two also gets its end, and one without any its beginning. */
function stopsOf(run: AnyRun): (Place & { caption: Caption | null })[] {
  const { begin, end, captions } = run.timeline;
  const stops = captions
    .map((caption) => ({ ...captionStop(caption), caption }))
    .filter(({ position }) => position >= begin.position);
  const [first = { ...openingPlace(run), caption: null }] = stops;
  if (stops.length > 1) return stops;
  return first.position < end.position ? [first, { ...end, caption: first.caption }] : [first];
}

/** Divides `length` of the slider among frames that follow each other until `endTime`. */
export function stretch(frames: readonly Frame[], endTime: number, start: number, length: number): Segment[] {
  const duration = endTime - (frames[0]?.time ?? endTime);
  const waitWeight = duration > LONG_WAIT_MICROS ? WAIT_WEIGHT.long : WAIT_WEIGHT.short;
  const parts = frames.flatMap((frame, index) => {
    const until = frames[index + 1]?.time ?? endTime;
    if (until <= frame.time) return [];
    const flight = Math.max(0, ...frame.board.messages.map((message) => flownShare(message, frame, until)));
    const weight = flight + (waitWeight * (until - frame.time)) / duration;
    // The positions of a long wait are only samples, so their routine messages would jump about.
    const skipsWait = flight === 0 && duration > LONG_WAIT_MICROS && !frame.idleMessages;
    return { frame: { ...frame, skipsWait }, endTime: until, weight };
  });
  const total = sum(parts.map(({ weight }) => weight));
  let end = start;
  return parts.map(({ frame, endTime, weight }) => {
    const from = end;
    end += (length * weight) / total;
    return { start: from, end, frame, endTime };
  });
}

/** The share of its way that a message covers from the frame's time on. It is 0 if the message is not worth a look. */
function flownShare(message: MessageView, frame: Frame, until: number): number {
  const { kind, idle, held, sentAt, deliverAt } = message;
  if (idle || held || deliverAt === null || deliverAt <= sentAt || !isAboutRecords(message)) return 0;
  const isDrawn =
    (kind.startsWith('fetch') && isLayerDrawn(frame, 'fetches')) ||
    (kind.startsWith('produce') && isLayerDrawn(frame, 'producer')) ||
    (kind === 'consumer-fetch-answer' && isLayerDrawn(frame, 'consumer'));
  return isDrawn ? Math.max(0, Math.min(until, deliverAt) - frame.time) / (deliverAt - sentAt) : 0;
}

export function frameAt({ segments }: Pick<Track, 'segments'>, value: number): Frame {
  const { start, end, frame, endTime } = lastWhere(segments, ({ start }) => start <= value) ?? (segments[0] as Segment);
  return { ...frame, time: frame.time + clamp((value - start) / (end - start), 0, 1) * (endTime - frame.time) };
}

/** The slider's value for a position, or for a place written as in the attribute `at`. Null if there is none. */
export function valueAt({ timeline, stops, segments }: Track, place: number | string): number | null {
  const named = timeline.captions.find(({ id }) => id === place);
  const stop = stops.findIndex(({ board, caption }) => place === board.position || named === caption);
  if (stop >= 0) return stop;
  const time = typeof place === 'string' ? timeline.begin.time + parseMicros(place) : Number.NaN;
  if (typeof place === 'string' && Number.isNaN(time)) return null;
  const isReached = ({ frame }: Segment) =>
    typeof place === 'string' ? frame.time <= time : frame.board.position <= place;
  const segment = lastWhere(segments, isReached);
  if (segment === undefined) return 0;
  const { start, end, frame, endTime } = segment;
  const share = clamp((time - frame.time) / (endTime - frame.time) || 0, 0, 1);
  return clamp(start + share * (end - start), 0, stops.length - 1);
}

/** The value at which the next or the previous board is shown. */
export function adjacentValue(track: Track, value: number, by: 1 | -1): number {
  const { position } = frameAt(track, value).board;
  const isBeyond = ({ frame }: Segment) => Math.sign(frame.board.position - position) === by;
  const segment = by > 0 ? track.segments.find(isBeyond) : track.segments.findLast(isBeyond);
  return segment === undefined ? value : (valueAt(track, segment.frame.board.position) ?? value);
}
