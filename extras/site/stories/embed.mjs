// @ts-check

/**
 * The HTML that plays a shipped story in another page. client/embed.ts puts in the script's real address.
 * @param {{ name: string, title: string, lang: string }} story
 */
export function embedCode({ name, title, lang }) {
  const fallback = title.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return `<script type="module" src="/highwater/highwater-playground.js"></script>
<highwater-playground story="${name}" controls="minimal"${lang === 'en' ? '' : ` lang="${lang}"`}>
  <span>${fallback}</span>
</highwater-playground>`;
}
