// Turns an interval of a run into shots (moments to draw): a few stills for a storyboard, or every frame of an
// animation at the page's pace. Both throw a `RangeError` if the interval exceeds their limit. Wall time (`wallMs`) is
// real playing time.

import { pointAt, wallMsAt } from '../../../src/model/playback/schedule';
import { shareLabels } from '../../../src/text/labels/share';
import { timeLabels } from '../../../src/text/labels/time';
import type { Words } from '../../../src/text/words';
import type { Camera, Interval } from './camera';
import type { Shot } from './picture';

const MAX_STILLS = 12;
export const MAX_SECONDS = 60;
/** A multiple of 10, because GIF delays are in hundredths of a second. */
export const FRAME_MS = 80;
/** The last frame is held, so that viewers can tell where the loop begins. */
export const LAST_FRAME_MS = 2000;

export type AnimationFrames = ReturnType<typeof animationOf>;

/** An animation of `count` frames, with its length in `seconds`. `shotAt` captures one of them. */
export function animationOf(count: number, shotAt: (index: number) => Shot) {
  return { seconds: Math.ceil((count * FRAME_MS + LAST_FRAME_MS) / 1000), count, shotAt };
}

export function captureStoryboard(words: Words, camera: Camera, interval: Interval): Shot[] {
  const places = camera.stills(interval);
  if (places.length > MAX_STILLS) throw new RangeError(shareLabels(words).tooManyCaptions({ most: MAX_STILLS }));
  return places.map(({ position, time, ...own }) => ({ ...camera.shot({ position, time }), ...own }));
}

export function captureAnimation(words: Words, camera: Camera, { from, to }: Interval, speed: number) {
  const { schedule } = camera.planUpTo(to);
  const startMs = wallMsAt(schedule, from);
  const durationMs = Math.max(0, wallMsAt(schedule, to, 'leaving') - startMs) / speed;
  const count = Math.ceil(durationMs / FRAME_MS) + 1;
  const shotAt = (index: number): Shot => {
    const point = pointAt(schedule, startMs + index * FRAME_MS * speed);
    if (point === undefined || index === count - 1) return camera.shot(to);
    const { time, segment } = point;
    const position = Math.max(from.position, camera.positionOf(point));
    const shot = camera.shot({ position, time }, { isPlaying: true });
    if (segment.mode !== 'skip') return shot;
    const panes = shot.panes.map((pane) => ({ ...pane, frame: { ...pane.frame, skipsWait: true } }));
    const isBackwards = false;
    return {
      ...shot,
      panes,
      note: timeLabels(words).shortenedWait({ micros: segment.to.time - segment.from.time, isBackwards }),
    };
  };
  const frames = animationOf(count, shotAt);
  const { seconds } = frames;
  if (seconds > MAX_SECONDS) throw new RangeError(shareLabels(words).gifTooLong({ seconds, most: MAX_SECONDS }));
  return frames;
}
