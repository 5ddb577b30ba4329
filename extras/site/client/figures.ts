import type { HighwaterPlayground } from '../../../web/package/highwater-playground';

/** A figure opens at its first caption, but its still may show a later one. So the change happens out of sight. */
export async function startFiguresEarly(): Promise<void> {
  await customElements.whenDefined('highwater-playground');
  const approaching = new IntersectionObserver(
    (entries) => {
      for (const { target } of entries.filter(({ isIntersecting }) => isIntersecting)) {
        approaching.unobserve(target);
        // Any call makes the element load.
        (target as HighwaterPlayground).pause();
      }
    },
    { rootMargin: '150% 0px' },
  );
  for (const figure of document.querySelectorAll('highwater-playground[recording]')) approaching.observe(figure);
}
