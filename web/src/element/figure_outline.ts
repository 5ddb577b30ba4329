// What stands in for a figure while it loads: its first caption below an outline of the stage, about as tall as the
// figure will be. This file is part of the small entry script, so it only skims the story's text.

/** Highlighters may drop line ends from the text, so these patterns do not rely on them. */
const CAPTION = /(?:say +[\w-]+|when +"[^"]*") +("(?:\\.|[^"\\])*"|“.*?”)(?: +("(?:\\.|[^"\\])*"|“.*?”))?/gi;
const BROKERS = /cluster .*?brokers=(\d+)/i;
const SEVERAL_PARTITIONS =
  /assignment=[\d,]+\/| partitions=(?!1\b)| group(\.id)?=|transactional\.id|(topic \S+ (assign|partit|replica).*?){2}/s;
/** A larger cluster shows only the replicas of one partition. */
const MAX_ROWS = 8;
const USUAL_ROWS = 3;

/** Typical heights in px, for each of the style's four ranges of width. */
const ONE_PARTITION = { frame: [139, 139, 88, 93], row: [61, 54, 59, 64] };
const MORE_PARTITIONS = { frame: [161, 161, 109, 116], row: [61, 61, 66, 71] };
const MINIMUM = { oneRow: [245, 245, 208, 220], moreRows: [288, 288, 266, 285] };
/** A `draw` line without these layers leaves out the lines above the rows. */
const WITHOUT_HEADING = { pattern: /draw (?![a-z -]*(offsets|isr))/, saved: 50 };
const SLIDER = 40;
/** What each match in a story adds to the stage, and to the controls. */
type Additions = [RegExp, number | number[]][];
const TO_STAGE: Additions = [
  // A quorum is drawn only if the story is about it.
  [/ controllers=.*(?:controller|quorum|voter|majority|\bc\d\b)/is, [182, 182, 20, 20]],
  [/ group[.id]*=/, [60, 30, 30, 30]],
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

export function create(tag: string, ...children: (Node | string)[]): HTMLElement {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

const ESCAPES: Record<string, string> = { n: '\n', t: '\t' };
const unquoted = (text = '') => text.slice(1, -1).replace(/\\(.)/g, (_, letter) => ESCAPES[letter] ?? letter);

const inRange = (px: number | number[], range: number) => (typeof px === 'number' ? px : (px[range] ?? 0));

const added = (story: string, all: Additions, range = 0) =>
  all.reduce((sum, [pattern, px]) => sum + inRange(px, range) * (story.match(pattern)?.length ?? 0), 0);

function estimatedHeights(story: string, rowCount: number): number[] {
  const { frame, row } = SEVERAL_PARTITIONS.test(story) ? MORE_PARTITIONS : ONE_PARTITION;
  const saved = WITHOUT_HEADING.pattern.test(story) ? WITHOUT_HEADING.saved : 0;
  return (rowCount > 1 ? MINIMUM.moreRows : MINIMUM.oneRow).map((minimum, range) => {
    const needed = inRange(frame, range) + rowCount * inRange(row, range) - saved;
    return Math.max(minimum, needed) + added(story, TO_STAGE, range);
  });
}

/** Null if the author has given the figure a fallback that is better than that, such as a picture. */
export function figureOutline(host: HTMLElement): HTMLElement | null {
  const story = host.textContent;
  const captions = [...story.matchAll(CAPTION)];
  const hasOwnFallback = host.querySelector('img,svg') || (captions.length === 0 && story.trim());
  if (hasOwnFallback && !host.matches('[fragment],:has(pre)')) return null;

  const brokers = Number(story.match(BROKERS)?.[1] ?? USUAL_ROWS);
  const length = brokers > MAX_ROWS ? USUAL_ROWS : brokers;
  const rows = create('div', ...Array.from({ length }, () => create('i')));
  rows.className = 'rows';
  // *Share* knows the stage's heights. For a story that was written by hand, they are estimated.
  const heights = host.dataset.heights?.split(' ').map(Number) ?? estimatedHeights(story, length);
  for (const [index, px] of heights.entries()) rows.style.setProperty(`--h${index}`, `${px / 16}em`);
  rows.style.marginBottom = `${(SLIDER + added(story, TO_CONTROLS)) / 16}em`;
  // As in the figure, all captions share one cell, which is as tall as the longest.
  const texts = captions.map(([, headline, text]) => create('p', create('b', unquoted(headline)), ' ', unquoted(text)));
  // The slot shows the fallback on paper.
  return withOwnRoot(STYLE, rows, create('div', ...texts), create('slot'));
}

/** Its own shadow root keeps its style when the element gets the main script's. A slot in it shows the fallback. */
export function withOwnRoot(css: string, ...content: HTMLElement[]): HTMLElement {
  const box = create('div', create('slot'));
  const root = box.attachShadow({ mode: 'open' });
  const style = new CSSStyleSheet();
  style.replaceSync(css);
  root.adoptedStyleSheets = [style];
  root.append(...content);
  return box;
}
