import { handOverPaste } from '../../../web/features/your_cluster/handed_paste';

/** A runbook's form opens *Your cluster*. Its field has no name, so the text is never part of a request. */
export function connectPasteBox(): void {
  const form = document.querySelector<HTMLFormElement>('.paste-box');
  form?.addEventListener('submit', () => {
    const text = form.querySelector('textarea')?.value ?? '';
    if (text.trim() !== '') handOverPaste(text);
  });
}
