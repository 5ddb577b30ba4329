/**
 * On a host that removes the final slash, the page has a `<base>` that differs from its address. A link to one of its
 * own anchors would then load the page again.
 */
export function keepAnchorsInPage(): void {
  if (document.querySelector('base') === null) return;
  document.addEventListener('click', (event) => {
    const anchor = (event.target as Element).closest<HTMLAnchorElement>('a[href^="#"]');
    if (anchor === null || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    location.hash = anchor.hash;
  });
}
