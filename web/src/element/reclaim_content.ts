// Repairs the markup that some Markdown converters make of the element. This file is part of the small entry script.

/**
 * Some Markdown converters take an unknown tag for inline text and write
 * `<p><highwater-playground></p> code <p></highwater-playground></p>`. Browsers close the element with the first
 * paragraph, which leaves the code outside it and an empty paragraph after the code. This moves the code back in, with
 * the picture that may follow it. It requires the empty paragraph.
 */
export function reclaimContent(element: HTMLElement): void {
  const endsAParagraph = element.matches('p > :last-child:not([story], [link], [src])');
  if (!endsAParagraph || element.innerHTML.trim() !== '') return;
  const code = element.parentElement?.nextElementSibling;
  const codeWithoutPlayground = ':is(pre, script, :has(pre)):not(highwater-playground, :has(highwater-playground))';
  if (!code?.matches(codeWithoutPlayground)) return;
  const next = code.nextElementSibling;
  const content = next?.querySelector('img') ? [code, next] : [code];
  if (content.at(-1)?.nextElementSibling?.matches('p:empty')) element.append(...content);
}
