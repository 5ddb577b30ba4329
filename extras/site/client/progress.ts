import { progressOf, readProgress } from '../../../web/features/course/progress';
import { storageKey, tryStorage } from '../../../web/src/model/saved/tab_storage';

/** Ticks the levels of the outline that the playground has stored as done. */
export function markProgress(): void {
  const outline = document.getElementById('outline');
  const { home, done = '' } = outline?.dataset ?? {};
  if (outline === null || home === undefined) return;
  const key = storageKey('progress', new URL(home, location.href).pathname);
  const progress = readProgress(tryStorage(() => localStorage.getItem(key)) ?? '');
  if (typeof progress === 'string') return;
  for (const link of outline.querySelectorAll<HTMLElement>('[data-level]')) {
    if (!progressOf(progress, link.dataset.level ?? '').done) continue;
    link.append(Object.assign(document.createElement('span'), { role: 'img', ariaLabel: done, textContent: ' ✓' }));
  }
}
