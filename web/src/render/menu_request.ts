// Detects a request for a context menu: a right click, the menu key or a long press.

import { ignoreNextClick } from './interaction';

const LONG_PRESS_MS = 500;
const MAX_DRIFT_PX = 10;

/**
 * `openMenu` gets the event and its `composedPath()`, which is saved early because it is empty once a long press has
 * elapsed.
 */
export function onMenuRequest(root: HTMLElement, openMenu: (event: Event, path: EventTarget[]) => void): void {
  const request = (event: Event) => {
    event.preventDefault();
    openMenu(event, event.composedPath());
  };
  root.addEventListener('contextmenu', request);
  root.addEventListener('keydown', (event) => {
    if (event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)) request(event);
  });
  let timer: ReturnType<typeof setTimeout> | undefined;
  let start = { x: 0, y: 0 };
  const cancel = () => clearTimeout(timer);
  root.addEventListener('pointerdown', (event) => {
    cancel();
    if (event.pointerType !== 'touch') return;
    start = event;
    const path = event.composedPath();
    timer = setTimeout(() => {
      ignoreNextClick(root);
      openMenu(event, path);
    }, LONG_PRESS_MS);
  });
  root.addEventListener('pointermove', ({ x, y }) => Math.hypot(x - start.x, y - start.y) > MAX_DRIFT_PX && cancel());
  for (const end of ['pointerup', 'pointercancel']) root.addEventListener(end, cancel);
}
