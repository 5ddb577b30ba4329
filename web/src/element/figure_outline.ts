// What stands in for a figure while it loads: its first caption below an outline of the stage, about as tall as the
// figure will be. This file is part of the small entry script, so it only skims the story's text.

/** Highlighters may drop line ends from the text, so these patterns do not rely on them. */
const CAPTION = /(?:say +[\w-]+|when +"[^"]*") +("(?:\\.|[^"\\])*"|“.*?”)(?: +("(?:\\.|[^"\\])*"|“.*?”))?/gi;
const BROKERS = /cluster .*?brokers=(\d+)/i;
const MAX_ROWS = 8;

/** Typical heights in px: of a stage without its brokers in the style's four ranges of width, and of a broker. */
const STAGE = [143, 133, 113, 131];
const ROW = 55;
const SLIDER = 40;
/** What each match in a story adds to the stage, and to the controls. */
type Additions = [RegExp, number][];
const TO_STAGE: Additions = [
  [/assignment=[\d,]+\/| partitions=/, 35],
  [/ racks=/, 110],
];
const TO_CONTROLS: Additions = [
  [/verb "/, 20],
  [/option "/, 20],
  [/sweep "/, 68],
  [/compare "/g, 24],
];

/** The captions follow `features/figures/figure.css`. The stage changes its layout at these widths. */
const STYLE = `
:host{display:block;container-type:inline-size;font:medium var(--hw-font,system-ui,sans-serif)}
div{display:grid;gap:.6em}
.rows{height:var(--h0)}
@container (width>=31.5em){.rows{height:var(--h1)}}
@container (width>=40.25em){.rows{height:var(--h2)}}
@container (width>=43.125em){.rows{height:var(--h3)}}
i{border-radius:.6em;background:currentColor;opacity:.07}
p{grid-area:1/1;margin:0;font-size:.96875em;line-height:1.35;white-space:pre-line;overflow-wrap:anywhere}
p+p{visibility:hidden}
@container (width<36em){p{font-size:.875em;line-height:1.3}}
@media screen{slot{display:none}}
@media print{div{display:none}}`;

function create(tag: string, ...children: (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

const ESCAPES: Record<string, string> = { n: '\n', t: '\t' };
const unquoted = (text = '') => text.slice(1, -1).replace(/\\(.)/g, (_, letter) => ESCAPES[letter] ?? letter);

/** Null if the author has given the figure a fallback that is better than that, such as a picture. */
export function figureOutline(host: HTMLElement): HTMLElement | null {
  const story = host.textContent;
  const captions = [...story.matchAll(CAPTION)];
  const hasOwnFallback = host.querySelector('img,svg') || (captions.length === 0 && story.trim());
  if (hasOwnFallback && !host.matches('[fragment],:has(pre)')) return null;

  const length = Math.min(MAX_ROWS, Number(story.match(BROKERS)?.[1] ?? 3));
  const rows = create('div', ...Array.from({ length }, () => create('i')));
  rows.className = 'rows';
  const added = (all: Additions) =>
    all.reduce((sum, [pattern, px]) => sum + px * (story.match(pattern)?.length ?? 0), 0);
  // *Share* knows the stage's heights. For a story that was written by hand, they are estimated.
  const heights =
    host.dataset.heights?.split(' ').map(Number) ?? STAGE.map((px) => px + length * ROW + added(TO_STAGE));
  for (const [index, px] of heights.entries()) rows.style.setProperty(`--h${index}`, `${px / 16}em`);
  rows.style.marginBottom = `${(SLIDER + added(TO_CONTROLS)) / 16}em`;
  // As in the figure, all captions share one cell, which is as tall as the longest.
  const texts = captions.map(([, headline, text]) => create('p', create('b', unquoted(headline)), ' ', unquoted(text)));
  // Its own shadow root keeps its style when the element gets the figure's. The slots show the fallback on paper.
  const outline = create('div', create('slot'));
  const root = outline.attachShadow({ mode: 'open' });
  const style = new CSSStyleSheet();
  style.replaceSync(STYLE);
  root.adoptedStyleSheets = [style];
  root.append(rows, create('div', ...texts), create('slot'));
  return outline;
}
