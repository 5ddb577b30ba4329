// Detects a request for a context menu: a right click, the menu key or a long press.

/** A long press: its minimum duration (ms) and maximum movement (px). */
const LONG_PRESS_MS = 500;
const MAX_MOVE_PX = 10;

export function onMenuRequest(root: HTMLElement, ask: (event: Event) => void): void {
  root.addEventListener('contextmenu', (event) => {
    event.preventDefault();
    ask(event);
  });
  root.addEventListener('keydown', (event) => {
    if (event.key !== 'ContextMenu' && !(event.key === 'F10' && event.shiftKey)) return;
    event.preventDefault();
    ask(event);
  });
  let waiting: ReturnType<typeof setTimeout> | undefined;
  let from = { x: 0, y: 0 };
  let asked = false;
  const stop = () => clearTimeout(waiting);
  root.addEventListener('pointerdown', (event) => {
    asked = false;
    stop();
    if (event.pointerType !== 'touch') return;
    from = { x: event.clientX, y: event.clientY };
    // `composedPath` is empty after dispatch.
    const path = event.composedPath();
    waiting = setTimeout(() => {
      asked = true;
      ask(Object.defineProperty(new Event('press'), 'composedPath', { value: () => path }));
    }, LONG_PRESS_MS);
  });
  root.addEventListener('pointermove', ({ clientX, clientY }) => {
    if (Math.hypot(clientX - from.x, clientY - from.y) > MAX_MOVE_PX) stop();
  });
  for (const end of ['pointerup', 'pointercancel']) root.addEventListener(end, stop);
  // Ignore the click that ends a long press.
  root.addEventListener(
    'click',
    (event) => {
      if (asked) event.stopImmediatePropagation();
      asked = false;
    },
    { capture: true },
  );
}
