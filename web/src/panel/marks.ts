// The marks on the time line: client events, actions, forks and invariant violations. A row of marks is one tab stop, and the
// arrow keys move within it.

import { type SVGTemplateResult, svg } from 'lit/html.js';
import type { Mark } from '../engine/view';
import type { Send } from '../model/intent';
import { remOf } from '../render/sheet';
import { moveFocus } from './controls';

export interface LineMark extends Mark {
  /** Its place as a share of the width. */
  x: number;
  sign: string;
  says: string;
}

/** Shapes around the origin, in px of text at its usual size. */
export const shapes: Record<string, SVGTemplateResult> = {
  sent: svg`<circle class="hollow" r="3.4" />`,
  acknowledged: svg`<circle r="4" />`,
  read: svg`<path class="hollow" d="M0-4.6 4.6 0 0 4.6-4.6 0z" />`,
  refused: svg`<circle class="hollow" r="4.4" /><path class="line" d="M-2 0h4" />`,
  failed: svg`<path class="line" d="M-3.8-3.8 3.8 3.8M3.8-3.8-3.8 3.8" />`,
  'by-hand': svg`<path d="M-4.5-5.5h9L0 5.5z" />`,
  told: svg`<path d="M0-4.5 4 0 0 4.5-4 0z" />`,
  fork: svg`<path class="line" d="M0 5.5V0M0 0-4-5M0 0 4-5" />`,
  finding: svg`<path class="line" d="M-3.5 6V-6" /><path d="M-3.5-6 5-2.6-3.5.8z" />`,
};

/** A row of marks, with `name` as its accessible label. */
export function marks(all: readonly LineMark[], name: string, height: number, send: Send): unknown {
  const nodes = all.map((mark, i) => markNode(mark, i === 0, height));
  return all.length === 0 ? '' : toolbar('marks', name, all, nodes, send);
}

function markNode({ x, sign, says }: LineMark, isFirst: boolean, height: number): SVGTemplateResult {
  // A nested svg can be positioned by a percentage while its shape stays in px.
  return svg`<svg class="mark ${sign}" role="button" aria-label=${says} tabindex=${isFirst ? 0 : -1} x="${x * 100}%" y=${remOf(height / 2)} overflow="visible">
    <circle class="ring" r="9" />${shapes[sign]}<title>${says}</title>
  </svg>`;
}

/** A row of focusable `nodes`, one for each moment. Arrow keys move between them; Enter and Space seek to one. */
export function toolbar(className: string, label: string, moments: readonly Mark[], nodes: unknown[], send: Send) {
  const onKey = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    const focused = event.target as SVGElement;
    const next = moveFocus(event, '[role=button]', { ArrowLeft: -1, ArrowRight: 1, Enter: 0, ' ': 0 });
    if (next === undefined) return;
    focused.tabIndex = -1;
    next.tabIndex = 0;
    const moment = moments[[...(event.currentTarget as Element).children].indexOf(focused)];
    if (!event.key.startsWith('Arrow') && moment) send({ kind: 'go', position: moment.position, time: moment.time });
  };
  return svg`<g class=${className} role="toolbar" aria-label=${label} @keydown=${onKey}>${nodes}</g>`;
}
