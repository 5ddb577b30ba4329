// The modal dialog that the story finder and the course's list share. It fills most of the window.

import { sheet } from '../render/sheet';
import style from './large_dialog.css?inline';

/** `name` is its class. Its heading must have the id `NAME-title`. */
export function largeDialog(root: ShadowRoot, name: string, dismiss: () => void): HTMLDialogElement {
  const dialog = Object.assign(document.createElement('dialog'), { className: `large-dialog ${name}` });
  dialog.setAttribute('aria-labelledby', `${name}-title`);
  dialog.setAttribute('closedby', 'any');
  // The event comes a frame late, when the dialog may have been opened again.
  dialog.addEventListener('close', () => dialog.open || dismiss());
  // The caller adds its own sheet after this one, and so overrides it.
  if (!root.adoptedStyleSheets.includes(sheet(style))) root.adoptedStyleSheets.push(sheet(style));
  return root.appendChild(dialog);
}
