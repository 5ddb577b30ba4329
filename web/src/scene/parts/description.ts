// The stage in words, for a picture that screen readers cannot explore.

import { boardLabels } from '../../text/labels/board';
import { allShapes } from '../shape';
import type { StageScene } from './composer';

/** The brokers' states, and what the page tells screen readers about the ISR, the logs, racks and gauges. */
export function describeStage({ plan, shapes }: StageScene): string[] {
  let broker = '';
  return allShapes(shapes).flatMap(({ part, text, attributes = {} }) => {
    if (part === 'row') broker = boardLabels(plan.frame.words).broker({ id: `${attributes['data-broker']}` });
    if (part === 'state') return `${broker}: ${text}.`;
    const description = attributes['aria-description'] ?? attributes['aria-label'];
    return ['isr', 'description', 'divider', 'gauge', 'host'].includes(part)
      ? `${description}`.replace(/[^.。]$/, '$&.')
      : [];
  });
}
