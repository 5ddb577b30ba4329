/**
 * Follows the link that stands in for a former anchor, if the address names one. A whole page that has moved is a list
 * of such links, and otherwise leads to the first.
 */
export function leaveMovedPage(): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>('[data-moved] a, a.moved')];
  const first = document.querySelector<HTMLAnchorElement>('[data-moved] a');
  const link = links.find(({ id }) => `#${id}` === location.hash) ?? first;
  if (link !== null) location.replace(link.href);
}
