/** Marks the chapter being read in the list beside the text. */
export function markChapters(): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>('.chapters a[href^="#"]')];
  const headings = links.map(({ hash }) => document.getElementById(decodeURIComponent(hash.slice(1))));
  const mark = () => {
    const current = headings.findLastIndex(
      (heading) => heading && heading.getBoundingClientRect().top < innerHeight / 3,
    );
    for (const [index, link] of links.entries()) link.ariaCurrent = index === Math.max(0, current) ? 'true' : null;
  };
  addEventListener('scroll', mark, { passive: true });
  mark();
}
