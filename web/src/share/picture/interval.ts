// An interval of a run as shots: a few for a storyboard, or all the frames of an animation at the page's pace. Past a limit, both
// throw a `RangeError` that says so.

import { placeAt, wallOf } from '../../model/course';
import { pictureLimits } from '../../text/picture';
import { folded } from '../../text/time';
import type { Camera, Interval } from './camera';
import type { Shot } from './picture';

export const MOST_STILLS = 12;
export const MOST_SECONDS = 60;
/** A GIF counts in hundredths of a second. */
export const FRAME_MS = 80;
/** The last frame stays, so that one can tell where the loop begins. */
export const LAST_FRAME_MS = 2000;

export interface Film {
  seconds: number;
  count: number;
  frame(index: number): Shot;
}

export function storyboard(camera: Camera, interval: Interval): Shot[] {
  const places = camera.stills(interval, MOST_STILLS);
  if (places.length > MOST_STILLS) throw new RangeError(pictureLimits.stills(MOST_STILLS));
  return places.map((place) => camera.shot(place));
}

export function film(camera: Camera, { from, to }: Interval, speed: number): Film {
  const course = camera.courseUpTo(to);
  const start = wallOf(course, from);
  const count = Math.ceil(Math.max(0, wallOf(course, to, true) - start) / speed / FRAME_MS) + 1;
  const seconds = Math.ceil((count * FRAME_MS + LAST_FRAME_MS) / 1000);
  if (seconds > MOST_SECONDS) throw new RangeError(pictureLimits.seconds(seconds, MOST_SECONDS));
  const frame = (index: number): Shot => {
    const place = placeAt(course, start + index * FRAME_MS * speed);
    if (place === undefined || index === count - 1) return camera.shot(to);
    const { time, leg } = place;
    const shot = camera.shot({ position: Math.max(from.position, camera.positionOf(place)), time }, true);
    if (leg.gait !== 'fold') return shot;
    const panes = shot.panes.map((pane) => ({ ...pane, frame: { ...pane.frame, rushes: true } }));
    return { ...shot, panes, note: folded(leg.to.time - leg.from.time, false) };
  };
  return { seconds, count, frame };
}
