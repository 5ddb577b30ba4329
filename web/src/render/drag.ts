// Dragging a connection (a link) on the stage adds latency to it, which grows with the distance. Keyboard users use its menu instead.

import type { Entity } from '../model/entity';
import { ignoreNextClick, isInteractive } from './interaction';
import { createElement } from './nodes';

type Connection = Entity & { kind: 'connection' };

interface Drag {
  link: Connection;
  startX: number;
  startY: number;
  /** Latency per message in ms; 0 below the drag threshold. */
  latency: number;
}

/** A shorter movement, in px, is not a drag. */
const DRAG_THRESHOLD_PX = 12;

/** While a connection is dragged, a note at the pointer shows the text from `describe`. Releasing it calls `addLatency`. */
export function onLinkDragged(
  root: HTMLElement,
  /** Maps a message or a waiting request to its connection, so that dragging one of those works too. */
  linkOf: (entity: Entity) => Entity,
  describe: (link: Connection, latency: number) => string,
  addLatency: (link: Connection, latency: number) => void,
): void {
  const note = createElement('div', 'hw-drag');
  note.setAttribute('aria-hidden', 'true');
  note.hidden = true;
  root.append(note);
  let drag: Drag | null = null;
  const end = () => {
    drag = null;
    note.hidden = true;
  };
  root.addEventListener('pointerdown', (event) => {
    const pressedEntity = event.button === 0 ? event.composedPath().find(isInteractive)?.interaction.entity : undefined;
    const entity = pressedEntity && linkOf(pressedEntity);
    const isLink = entity?.kind === 'connection' && entity.to !== null;
    drag = isLink ? { link: entity, startX: event.clientX, startY: event.clientY, latency: 0 } : null;
  });
  root.addEventListener('pointermove', ({ clientX, clientY, pointerId }) => {
    if (drag === null) return;
    drag.latency = latencyAt(Math.hypot(clientX - drag.startX, clientY - drag.startY));
    if (drag.latency > 0 && !root.hasPointerCapture(pointerId)) root.setPointerCapture(pointerId);
    note.hidden = drag.latency === 0;
    note.style.setProperty('--x', `${clientX}px`);
    note.style.setProperty('--y', `${clientY}px`);
    note.textContent = describe(drag.link, drag.latency);
  });
  root.addEventListener('pointerup', () => {
    if (drag !== null && drag.latency > 0) {
      ignoreNextClick(root);
      addLatency(drag.link, drag.latency);
    }
    end();
  });
  root.addEventListener('pointercancel', end);
  root.addEventListener('keydown', ({ key }) => key === 'Escape' && end());
}

/** The latency in ms for a drag of `distance` px, to two significant digits. It is the distance squared over 100: 1 s at 320 px. */
export function latencyAt(distance: number): number {
  if (distance < DRAG_THRESHOLD_PX) return 0;
  const exact = Math.max(1, (distance * distance) / 100);
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(exact)) - 1);
  return Math.round(exact / unit) * unit;
}
