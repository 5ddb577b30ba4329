// @ts-check
// The essay's page: starts each figure shortly before the reader gets to it, and marks the chapter being read.

/** @typedef {import('../../web/package/highwater-playground').HighwaterPlayground} Playground */

await customElements.whenDefined('highwater-playground');

// A figure opens at its first caption, but its still may show a later one. So the change happens out of sight.
const approaching = new IntersectionObserver(
  (entries) => {
    for (const { target } of entries.filter(({ isIntersecting }) => isIntersecting)) {
      approaching.unobserve(target);
      // Any call makes the element load.
      /** @type {Playground} */ (target).pause();
    }
  },
  { rootMargin: '150% 0px' },
);
for (const figure of document.querySelectorAll('highwater-playground')) approaching.observe(figure);

const headings = [...document.querySelectorAll('main h2')];
const links = [...document.querySelectorAll('.chapters a')];

function markChapter() {
  const current = headings.findLastIndex((heading) => heading.getBoundingClientRect().top < innerHeight / 3);
  for (const [index, link] of links.entries()) link.ariaCurrent = index === Math.max(0, current) ? 'true' : null;
}

addEventListener('scroll', markChapter, { passive: true });
markChapter();

export {};
