// The modal dialog that the story finder and the course's list share. It fills most of the window.

import { sharedStyleSheet } from '../render/sheet';
import style from './large_dialog.css?inline';

/** Creates the dialog, with `name` as its CSS class. Its heading must have the id `NAME-title`. */
export function largeDialog(root: ShadowRoot, name: string, dismiss: () => void): HTMLDialogElement {
  const dialog = Object.assign(document.createElement('dialog'), { className: `large-dialog ${name}` });
  dialog.setAttribute('aria-labelledby', `${name}-title`);
  dialog.setAttribute('closedby', 'any');
  // `close` fires a frame late. If the dialog has been opened again by then, it is not dismissed.
  dialog.addEventListener('close', () => dialog.open || dismiss());
  // The caller adds its own sheet after this one, and so overrides it.
  if (!root.adoptedStyleSheets.includes(sharedStyleSheet(style))) root.adoptedStyleSheets.push(sharedStyleSheet(style));
  return root.appendChild(dialog);
}
