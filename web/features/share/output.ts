// What the outputs of the Share dialog have in common: their subject, the user's choices, and what each supplies.

import { html, nothing } from 'lit/html.js';
import { isServedFromPackage, packageUrl } from '../../src/engine/package_url';
import type { Run } from '../../src/model/run/run';
import { tryStorage } from '../../src/model/saved/tab_storage';
import { button } from '../../src/panel/controls';
import { clamp } from '../../src/scene/geometry';
import { shareLabels } from '../../src/text/labels/share';
import type { Words } from '../../src/text/words';
import type { EmbedContent } from './embed';
import type { PlaygroundControls } from './embed_heights';
import type { AnimationFrames } from './picture/interval';
import type { Shot } from './picture/picture';
import { siteFolder } from './site_folder';

export type Format = keyof ReturnType<typeof shareLabels>['formats'];

/** What is shared: the playground as it is, or a figure. Pictures throw a `RangeError` if they exceed a limit. */
export interface Subject {
  /** The level of the course that a link should open in. */
  readonly level?: string | undefined;
  readonly isFigure: boolean;
  readonly story: string;
  /**
   * In µs: the run's bounds, the moment on screen, and the start of the last caption or user's act before that. A
   * figure has none, because its captions are its range.
   */
  readonly times?: Record<'begin' | 'end' | 'now' | 'captionStart', number>;
  /** What to tell the writer about readers who play it. */
  readonly remark: unknown;
  /** The URL fragment. It is empty while it is being made, and null if it would be too long. */
  readonly link: string | null;
  /** Free play is there to be played on, so that is what its embed offers by default. */
  readonly isFreePlay?: boolean;
  /** A figure ignores `controls`. */
  embed(controls: PlaygroundControls): EmbedContent;
  /** What readers get from the link or the embed. */
  preview(controls: PlaygroundControls, isQuiet?: boolean): unknown;
  /** One of the selected moment, or one for each caption in the range. */
  stills(choices: Choices): Shot[];
  animation(choices: Choices): AnimationFrames;
  /** The first and the last position of the range. */
  positionsIn(run: Run, choices: Choices): [number, number];
}

export interface Output {
  /** The text to copy. */
  text?: string;
  /** Shown in place of the result if that cannot be made. */
  error?: string | false;
  /** Those that are empty are left out. */
  notes?: unknown[];
  form?: unknown;
  preview?: unknown;
  /** By the name of its format, the function that saves each file. */
  downloads?: Record<string, () => unknown>;
}

const MICROS_PER_SECOND = 1e6;
const STORAGE_KEY = 'highwater-embed';

const readStored = (): Record<string, unknown> =>
  tryStorage(() => JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}')) ?? {};

/** A writer embeds into the same site again and again, so the browser remembers the choices about that. */
export function rememberChoices({ folder, withScript, controls }: Partial<Choices>): void {
  const changed = Object.entries({ folder, withScript, controls }).filter(([, value]) => value !== undefined);
  if (changed.length === 0) return;
  const choices = { ...readStored(), ...Object.fromEntries(changed) };
  tryStorage(() => localStorage.setItem(STORAGE_KEY, JSON.stringify(choices)));
}

/** Releases up to 0.7.0 stored whether the controls were minimal, as `bare`. */
function storedControls({ controls, bare }: Record<string, unknown>): PlaygroundControls | null {
  if (controls === 'play' || controls === 'minimal' || controls === 'all') return controls;
  if (typeof bare !== 'boolean') return null;
  return bare ? 'minimal' : 'all';
}

export function initialChoices() {
  const stored = readStored();
  const { folder, withScript } = stored;
  return {
    isFigure: false,
    format: 'link' as Format,
    /** As typed. */
    folder: typeof folder === 'string' ? folder : siteFolder(isServedFromPackage ? packageUrl('./') : null),
    /** Null leaves it to the format. */
    withScript: typeof withScript === 'boolean' ? withScript : null,
    /** Null leaves it to the subject. */
    controls: storedControls(stored),
    /** A playable embed has no *Try* and no lessons. */
    isQuiet: false,
    isDark: false,
    /** A picture has every caption in the range. */
    isStrip: false,
    speed: 1,
    /** Which part of a GIF is previewed, from 0 to 1. */
    gifShare: 1,
    /** The playground's range, in µs. */
    from: 0,
    to: 0,
    withRoutineMessages: false,
  };
}

export type Choices = ReturnType<typeof initialChoices>;
export type Form = { words: Words; choices: Choices; choose(change: Partial<Choices>): void };

export function checkbox({ choices, choose }: Form, name: keyof Choices, label: string, isChecked = choices[name]) {
  return html`<label class="share-check">
    <input type="checkbox" .checked=${isChecked} @change=${() => choose({ [name]: !isChecked })} />${label}</label>`;
}

export function rangeFields({ words, choices, choose }: Form, { times }: Subject) {
  if (!times) return nothing;
  const labels = shareLabels(words);
  const { begin, end, captionStart, now } = times;
  const timeField = (name: 'from' | 'to') => {
    const onChange = (event: Event) => {
      const field = event.target as HTMLInputElement;
      const typed = Math.round(field.valueAsNumber * MICROS_PER_SECOND);
      const micros = Number.isNaN(typed) ? choices[name] : clamp(typed, begin, end);
      // If that is the value from before, no redraw would replace what was typed.
      field.value = String(micros / MICROS_PER_SECOND);
      // The other end gives way.
      choose({ from: Math.min(micros, choices.from), to: Math.max(micros, choices.to), [name]: micros });
    };
    return html`<label class="share-field">${labels[name]}
      <input class="input" type="number" step="any" min=${begin / MICROS_PER_SECOND} max=${end / MICROS_PER_SECOND}
        .value=${String(choices[name] / MICROS_PER_SECOND)} @change=${onChange} /> ${labels.seconds}</label>`;
  };
  return html`<div class="share-choices share-range">${timeField('from')}${timeField('to')}
    ${button(labels.sinceCaption, () => choose({ from: captionStart, to: now }))}
    ${button(labels.wholeRun, () => choose({ from: begin, to: end }))}</div>`;
}

export const note = (text: unknown) => (text ? html`<p class="share-about">${text}</p>` : nothing);
