import { RETURN_KEY, storageKey, tryStorage } from '../../../web/src/model/saved/tab_storage';

/** Makes the header's link *Play* return to this tab's run. Its address stays plain, so a copy of it starts afresh. */
export function returnToRunOnPlay(): void {
  const link = document.querySelector<HTMLAnchorElement>('.site-header a[data-play]');
  link?.addEventListener('click', ({ ctrlKey, metaKey, shiftKey, altKey }) => {
    const leavesThisTab = ctrlKey || metaKey || shiftKey || altKey;
    if (!leavesThisTab) tryStorage(() => sessionStorage.setItem(storageKey(RETURN_KEY, link.pathname), 'true'));
  });
}
