// What the outputs of the Share dialog have in common: their subject, the user's choices, and what each supplies.

import { html, nothing } from 'lit/html.js';
import { isServedFromPackage, packageUrl } from '../../engine/package_url';
import { tryStorage } from '../../model/saved/tab_storage';
import type { Words } from '../../text/words';
import type { EmbedContent } from './embed';
import type { AnimationFrames } from './picture/interval';
import type { Shot } from './picture/picture';
import { siteFolder } from './site_folder';

/** What is shared: the moment on screen, or a figure. Pictures throw a `RangeError` if they exceed a limit. */
export interface Subject {
  readonly isFigure: boolean;
  /** The URL fragment. It is empty while it is being made, and null if it would be too long. */
  readonly link: string | null;
  embed(): EmbedContent;
  /** What readers get from the link or the embed. */
  preview(hasMinimalControls: boolean): unknown;
  stills(isWhole: boolean): Shot[];
  animation(speed: number, isWhole: boolean): AnimationFrames;
}

export interface Output {
  /** The text to copy. */
  text?: string;
  /** Shown in place of the result if that cannot be made. */
  error?: string | false;
  /** Where it works, if that differs from what is usual for its format. */
  use?: string | false;
  form?: unknown;
  preview?: unknown;
  /** By the name of its format, the function that saves each file. */
  downloads?: Record<string, () => unknown>;
}

const STORAGE_KEY = 'highwater-embed';

const readStored = (): Record<string, unknown> =>
  tryStorage(() => JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}')) ?? {};

/** A writer embeds into the same site again and again, so the browser remembers the choices about that. */
export function rememberChoices({ folder, withScript, bare }: Partial<Choices>): void {
  const changed = Object.entries({ folder, withScript, bare }).filter(([, value]) => value !== undefined);
  if (changed.length === 0) return;
  const choices = { ...readStored(), ...Object.fromEntries(changed) };
  tryStorage(() => localStorage.setItem(STORAGE_KEY, JSON.stringify(choices)));
}

export function initialChoices() {
  const { folder, withScript, bare } = readStored();
  return {
    /** As typed. */
    folder: typeof folder === 'string' ? folder : siteFolder(isServedFromPackage ? packageUrl('./') : null),
    /** Null leaves it to the format. */
    withScript: typeof withScript === 'boolean' ? withScript : null,
    /** The playground has minimal controls. */
    bare: bare !== false,
    isDark: false,
    /** A picture has every caption, or a GIF the whole run. */
    isWhole: false,
    speed: 1,
    /** Which part of a GIF is previewed, from 0 to 1. */
    gifShare: 1,
    /** The times (µs) that the event log and the diagram cover. */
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

export const note = (text: unknown) => (text ? html`<p class="share-about">${text}</p>` : nothing);
