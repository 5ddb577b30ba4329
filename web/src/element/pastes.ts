// A text that is pasted, or a file that is dropped, anywhere on the playground goes to Your cluster.

import type { Send } from '../model/intent';

export function listenForPastes(host: HTMLElement, send: Send, signal: AbortSignal): void {
  const shouldHandle = (event: Event, hasFiles: boolean) => {
    const path = event.composedPath();
    // Dialogs and text fields take pastes themselves.
    const selfHandlingSelector = hasFiles ? 'dialog' : 'dialog, input, textarea, [contenteditable]';
    const isTaken =
      event.defaultPrevented || path.some((node) => node instanceof Element && node.matches(selfHandlingSelector));
    return (
      !isTaken && host.getAttribute('controls') !== 'minimal' && (host.hasAttribute('fragment') || path.includes(host))
    );
  };
  const forward = (event: Event, data: DataTransfer | null) => {
    const files = [...(data?.files ?? [])];
    const text = data?.getData('text/plain').trim() ? data.getData('text/plain') : '';
    // Office programs put a picture of the text on the clipboard too.
    const content = files.some(({ type }) => !type.startsWith('image/')) ? files : text;
    if (content === '' || !shouldHandle(event, content === files)) return;
    event.preventDefault();
    send({ want: 'your-cluster', open: true, pasted: { content } });
  };
  document.addEventListener('paste', (event) => forward(event, event.clipboardData), { signal });
  document.addEventListener('drop', (event) => forward(event, event.dataTransfer), { signal });
  document.addEventListener(
    'dragover',
    (event) => {
      if (shouldHandle(event, event.dataTransfer?.types.includes('Files') ?? false)) event.preventDefault();
    },
    { signal },
  );
}
