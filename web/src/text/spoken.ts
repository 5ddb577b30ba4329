// The text announced to screen readers after a step or a pause. Nothing is announced while playing.

import type { LogLine } from '../engine/explain';
import type { Caption } from '../engine/view';
import { withPartition } from './messages';
import { formatSeconds } from './quantity';

export function spokenMoment(time: number, caption: Caption | null, lines: readonly LogLine[]): string {
  const headline = caption === null ? [] : [`${caption.headline} ${caption.text}`];
  return [`${formatSeconds(time)} s.`, ...headline, ...lines.map(withPartition)].join(' ');
}
