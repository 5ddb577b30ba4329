// Sends pasted text and dropped files to the page that takes them, which passes a story on to the stage. `host` is the
// custom element. If it has the attribute `fragment`, it fills the page and takes them from the whole document.
// Otherwise it is embedded, and takes only those aimed at itself.

import type { Send } from '../model/store/intent';

export function listenForPastes(host: HTMLElement, send: Send, signal: AbortSignal): void {
  const isForPlayground = (event: Event, hasFiles: boolean) => {
    const acceptsPastes = !host.matches('[controls=minimal], [controls=play]');
    if (event.defaultPrevented || !acceptsPastes) return false;
    const path = event.composedPath();
    // Dialogs handle text and files themselves, and text fields handle text.
    const otherHandlers = hasFiles ? 'dialog' : 'dialog, input, textarea, [contenteditable]';
    if (path.some((node) => node instanceof Element && node.matches(otherHandlers))) return false;
    const isFullPage = host.hasAttribute('fragment');
    return isFullPage || path.includes(host);
  };
  const forward = (event: Event, data: DataTransfer | null) => {
    const files = [...(data?.files ?? [])];
    const text = data?.getData('text/plain') ?? '';
    // Images are ignored, because office programs put a picture of the copied text on the clipboard too.
    const hasFiles = files.some(({ type }) => !type.startsWith('image/'));
    if ((!hasFiles && text.trim() === '') || !isForPlayground(event, hasFiles)) return;
    event.preventDefault();
    send({ kind: 'paste', pasted: { content: hasFiles ? files : text } });
  };
  const allowDrop = (event: DragEvent) => {
    if (isForPlayground(event, event.dataTransfer?.types.includes('Files') ?? false)) event.preventDefault();
  };
  document.addEventListener('paste', (event) => forward(event, event.clipboardData), { signal });
  document.addEventListener('drop', (event) => forward(event, event.dataTransfer), { signal });
  document.addEventListener('dragover', allowDrop, { signal });
}
