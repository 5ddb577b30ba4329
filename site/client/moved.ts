/** A page that has moved is a list of links. This follows the one that the address names, or else the first. */
export function leaveMovedPage(): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>('[data-moved] a')];
  const link = links.find(({ id }) => `#${id}` === location.hash) ?? links[0];
  if (link !== undefined) location.replace(link.href);
}
