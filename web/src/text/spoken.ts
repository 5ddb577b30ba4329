// What a screen reader hears on step, pause and stop: the moment, not a running commentary.

import type { LogLine } from '../engine/explain';
import type { Caption } from '../engine/view';
import { withPartition } from './messages';
import { clock } from './quantity';

export function spokenMoment(time: number, caption: Caption | null, lines: readonly LogLine[]): string {
  const headline = caption === null ? [] : [`${caption.headline} ${caption.text}`];
  return [`${clock(time)} s.`, ...headline, ...lines.map(withPartition)].join(' ');
}
