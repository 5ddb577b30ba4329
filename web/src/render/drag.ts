// Dragging a connection sideways adds latency: the further, the more. Keyboard users have the connection's menu.

import type { Thing } from '../model/thing';
import { html } from './nodes';
import { meaningOf } from './things';

type Connection = Thing & { kind: 'connection' };

interface Drag {
  link: Connection;
  x: number;
  y: number;
  /** Latency per message in ms; 0 below the drag threshold. */
  by: number;
}

/** px. */
const STILL = 12;

export function onLinkDragged(
  root: HTMLElement,
  /** For a message or a parked request, the connection it is on. */
  linkOf: (thing: Thing) => Thing,
  said: (link: Connection, by: number) => string,
  slow: (link: Connection, by: number) => void,
): void {
  const note = html('div', 'hw-drag');
  note.setAttribute('aria-hidden', 'true');
  note.hidden = true;
  root.append(note);
  let drag: Drag | null = null;
  let dragged = false;
  const end = () => {
    drag = null;
    note.hidden = true;
  };
  root.addEventListener('pointerdown', (event) => {
    dragged = false;
    const found = event.button === 0 ? meaningOf(event.composedPath())?.meaning.thing : undefined;
    const thing = found && linkOf(found);
    const isLink = thing?.kind === 'connection' && thing.to !== null;
    drag = isLink ? { link: thing, x: event.clientX, y: event.clientY, by: 0 } : null;
  });
  root.addEventListener('pointermove', ({ clientX, clientY, pointerId }) => {
    if (drag === null) return;
    drag.by = latencyAt(Math.hypot(clientX - drag.x, clientY - drag.y));
    if (drag.by > 0 && !root.hasPointerCapture(pointerId)) root.setPointerCapture(pointerId);
    note.hidden = drag.by === 0;
    note.style.setProperty('--x', `${clientX}px`);
    note.style.setProperty('--y', `${clientY}px`);
    note.textContent = said(drag.link, drag.by);
  });
  root.addEventListener('pointerup', () => {
    if (drag !== null && drag.by > 0) {
      dragged = true;
      slow(drag.link, drag.by);
    }
    end();
  });
  root.addEventListener('pointercancel', end);
  root.addEventListener('keydown', ({ key }) => key === 'Escape' && end());
  // Ignore the click that ends a drag.
  root.addEventListener(
    'click',
    (event) => {
      if (dragged) event.stopImmediatePropagation();
      dragged = false;
    },
    { capture: true },
  );
}

/** Latency in ms, to two digits. It grows with the square of the distance and reaches 1 s at 320 px. */
export function latencyAt(way: number): number {
  if (way < STILL) return 0;
  const exact = Math.max(1, (way * way) / 100);
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(exact)) - 1);
  return Math.round(exact / unit) * unit;
}
