// Colours and fonts of the whole page, in one place. `paper`, `raised` and `panel` are backgrounds, `ink` and `quiet`
// are text, `wire` is a connection, and `hatch` a record on a broker that is down. `record` is a committed record, and
// `mark` one on a tape, which has no letter and so needs more contrast. `on-…` is the text on a background of that
// colour. High-contrast mode uses the system colours, so everything that differs by colour also differs by shape. Print
// is black on white.

/** The number of colours for leader epochs. They repeat after that. */
export const EPOCH_COLOUR_COUNT = 6;

const EPOCHS = Array.from({ length: EPOCH_COLOUR_COUNT }, (_, index) => `epoch-${index}`);
const forEachEpoch = (declaration: (epoch: string) => string) => EPOCHS.map(declaration).join(' ');

/** Writes a colour that has one value for each theme. */
type Themed = (light: string, dark: string) => string;

/**
 * A colour with the accent's hue, this share of its chroma, and nearly this lightness. A component that is `none` is
 * taken from the other colour of a mix. So a grey accent gives grey, and the contrast hardly depends on the accent.
 */
const shade = (lightness: number, chromaPercent: number) =>
  `color-mix(in oklab, color-mix(in oklab, var(--hw-accent) 10%, oklab(${lightness} none none)) ${chromaPercent}%, ` +
  'oklab(none 0 0))';

/** A host page that sets one of these gets records in its full colours. Each has a twin with its default value. */
const RECORD_PROPERTIES = ['on-accent', 'on-epoch', ...EPOCHS];
const IS_USUAL = RECORD_PROPERTIES.map((name) => `style(--hw-${name}: var(--usual-${name}))`).join(' and ');

/** Switches to the host's colours. A `var()` of anything that begins with `--is-own` takes its fallback until then. */
export const OWN_COLOURS = ':host > * { --is-own: ; }';

/** Whether a style query would have found the host's colours, in a browser that has none. */
export function needsOwnColours(style: { getPropertyValue(name: string): string }): boolean {
  const differs = (name: string) =>
    style.getPropertyValue(`--hw-${name}`) !== style.getPropertyValue(`--usual-${name}`);
  return style.getPropertyValue('--own') === '' && RECORD_PROPERTIES.some(differs);
}

const withTwin = (name: string, value: string) => `--hw-${name}: ${value}; --usual-${name}: ${value};`;

/**
 * A default that is another property is written for both themes, so that it differs from a host's copy of that value.
 * The amber that is mixed with `--hw-warning` is beyond sRGB in the light theme, because that warning is so dark.
 */
const colours = (themed: Themed) => `
:host {
  --hw-paper: ${themed('#fdfcf9', '#15181d')};
  --hw-raised: ${themed('#f5f3ed', '#101317')};
  --hw-ink: ${themed('#1b1e24', '#eceae4')};
  --hw-quiet: ${themed('#5a5d64', '#a3a6ad')};
  --hw-line: ${themed('#dedbd2', '#31353d')};
  --hw-wire: ${themed('#9c9a93', '#6a707b')};
  --hw-accent: ${themed('#1c5ba8', '#79b0f2')};
  --hw-panel: ${themed('#edf2f9', '#1d2733')};
  --hw-hatch: ${themed('#e6e3db', '#2a2f38')};
  --hw-warning: ${themed('#8f4a00', '#e3a458')};
  --hw-error: ${themed('#b3261a', '#f2907f')};
  --page: ${themed('#f8f6f1', '#15181d')};
  --water: ${themed('#2f86e0', '#79b0f2')};
  --amber: ${themed('#e68f00', '#f5b54d')};
  --on-amber: ${themed('#15181d', '#15181d')};
  --good: ${themed('#1d7044', '#5fce8d')};
  --rejection: ${themed('#494d55', '#c3c5c9')};
  --isr: ${themed('#dfdbd0', '#414753')};
  --card: ${themed('#ffffff', 'color-mix(in srgb, var(--hw-paper), #272c36 60%)')};
  --at-risk: color-mix(in srgb, var(--hw-warning) 30%, ${themed('color(srgb 1.132 0.806 0.196)', '#fdbc48')});
  ${withTwin('on-accent', themed('#ffffff', '#12161c'))}
  ${withTwin('on-epoch', themed('var(--hw-on-accent)', 'var(--hw-on-accent)'))}
  ${forEachEpoch((epoch) => withTwin(epoch, themed('var(--hw-accent)', 'var(--hw-accent)')))}
  --is-own: initial;
}
:host > * {
  --own: var(--is-own) var(--hw-accent);
  --on-own: var(--is-own) var(--hw-on-epoch);
  ${forEachEpoch((epoch) => `--own-${epoch}: var(--is-own) var(--hw-${epoch});`)}
  --record: var(--own, ${themed(shade(0.807, 65), shade(0.491, 86))});
  --on-record: var(--on-own, ${themed(shade(0.278, 57), '#ffffff')});
  --tape-mark: ${themed(shade(0.631, 91), shade(0.617, 93))};
}
:host(:where([fragment]:not([controls=play], [controls=minimal], [controls=figure]))) {
  --hw-paper: var(--page);
}`;

/**
 * CSS that defines the custom properties, for the style sheet of a shadow root. `--hw-text` is the font size. Safari
 * before 17.5 and Chrome before 123 do not know `light-dark()`. They get the light theme.
 */
export const tokens = `
${colours((light, dark) => `light-dark(${light}, ${dark})`)}
:host {
  --hw-font: system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "DejaVu Sans", sans-serif;
  --hw-mono: ui-monospace, SFMono-Regular, Menlo, Consolas, "DejaVu Sans Mono", monospace;
  --hw-text: max(0.8125rem, 13px);
  --hw-space: 0.5rem;
}
:host([theme="light"]) { color-scheme: light; }
:host([theme="dark"]) { color-scheme: dark; }
@supports not (color: light-dark(white, black)) {
  :host, :host([theme]) { color-scheme: light; }
  ${colours((light) => light)}
}
@container not (${IS_USUAL}) { ${OWN_COLOURS} }
@media print, (forced-colors: active) { ${OWN_COLOURS} }
@media (forced-colors: active) {
  :host, :host([theme]) {
    --hw-paper: Canvas;
    --hw-raised: Canvas;
    --hw-ink: CanvasText;
    --hw-quiet: CanvasText;
    --hw-line: GrayText;
    --hw-wire: CanvasText;
    --hw-accent: LinkText;
    --hw-on-accent: Canvas;
    --hw-panel: Canvas;
    --hw-hatch: Canvas;
    --hw-warning: CanvasText;
    --hw-error: CanvasText;
    --water: CanvasText;
    --amber: CanvasText;
    --on-amber: Canvas;
    --good: CanvasText;
    --rejection: CanvasText;
    --isr: Canvas;
    --card: Canvas;
    --at-risk: CanvasText;
    --hw-on-epoch: Canvas;
    ${forEachEpoch((epoch) => `--hw-${epoch}: CanvasText;`)}
  }
}
@media print {
  :host, :host([theme]) {
    color-scheme: light;
    --hw-paper: #ffffff;
    --hw-raised: #ffffff;
    --hw-ink: #000000;
    --hw-quiet: #333333;
    --hw-line: #999999;
    --hw-wire: #555555;
    --hw-accent: #000000;
    --water: #000000;
    --hw-panel: #f2f2f2;
    --hw-hatch: #cccccc;
    --hw-warning: #000000;
    --amber: #000000;
    --on-amber: #ffffff;
    --hw-error: #000000;
    --rejection: #000000;
    --at-risk: #000000;
  }
}
`;

/** The colours of a record follow its leader epoch, if the host page sets `--hw-epoch-N`. */
const OF_EPOCH: Record<string, string> = { data: 'hw-accent', record: 'record', mark: 'tape-mark' };
/** A host page can't set these. */
const PRIVATE = /^(card|water|good|rejection|isr|at-risk|on-record|(on-)?amber)$/;

/** The CSS for the name of a colour, such as `ink`, or for a mix of two, such as `accent 8% card`. */
export function cssColour(name: string): string {
  const [, top, share, background] = name.match(/^(\S+) (\d+%) (\S+)$/) ?? [];
  if (top && background) return `color-mix(in srgb,${cssColour(top)} ${share},${cssColour(background)})`;
  if (name === 'transparent') return name;
  if (name in OF_EPOCH) return `var(--own,var(--${OF_EPOCH[name]}))`;
  return PRIVATE.test(name) ? `var(--${name})` : `var(--hw-${name})`;
}
