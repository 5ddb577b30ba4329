// Turns an interval of a run into shots: a few for a storyboard, or every frame of an animation at the page's pace. Both throw a
// `RangeError` if the interval exceeds their limit.

import { placeAt, wallOf } from '../../model/schedule';
import { pictureLimits } from '../../text/picture';
import { folded } from '../../text/time';
import type { Camera, Interval } from './camera';
import type { Shot } from './picture';

export const MAX_STILLS = 12;
export const MAX_SECONDS = 60;
/** A multiple of 10, because GIF delays are in hundredths of a second. */
export const FRAME_MS = 80;
/** The last frame is held, so that viewers can tell where the loop begins. */
export const LAST_FRAME_MS = 2000;

/** An animation. `frame` makes the shot (a moment to draw) for each of its `count` frames. */
export interface Film {
  seconds: number;
  count: number;
  frame(index: number): Shot;
}

export function storyboard(camera: Camera, interval: Interval): Shot[] {
  const places = camera.stills(interval, MAX_STILLS);
  if (places.length > MAX_STILLS) throw new RangeError(pictureLimits.stills(MAX_STILLS));
  return places.map((place) => camera.shot(place));
}

export function film(camera: Camera, { from, to }: Interval, speed: number): Film {
  const schedule = camera.scheduleUpTo(to);
  const start = wallOf(schedule, from);
  const count = Math.ceil(Math.max(0, wallOf(schedule, to, true) - start) / speed / FRAME_MS) + 1;
  const seconds = Math.ceil((count * FRAME_MS + LAST_FRAME_MS) / 1000);
  if (seconds > MAX_SECONDS) throw new RangeError(pictureLimits.seconds(seconds, MAX_SECONDS));
  const frame = (index: number): Shot => {
    const place = placeAt(schedule, start + index * FRAME_MS * speed);
    if (place === undefined || index === count - 1) return camera.shot(to);
    const { time, segment } = place;
    const shot = camera.shot({ position: Math.max(from.position, camera.positionOf(place)), time }, true);
    if (segment.mode !== 'fold') return shot;
    const panes = shot.panes.map((pane) => ({ ...pane, frame: { ...pane.frame, skipsWait: true } }));
    return { ...shot, panes, note: folded(segment.to.time - segment.from.time, false) };
  };
  return { seconds, count, frame };
}
