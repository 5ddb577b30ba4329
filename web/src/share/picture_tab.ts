// Share → Picture: the choice of a moment or an interval, its preview, and the buttons that save it.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { pictureTabWords as words } from '../text/picture';
import { checkbox } from './checkbox';
import { intervalFields, type Times } from './interval_fields';
import type { Camera } from './picture/camera';
import { type Film, film, MAX_SECONDS, storyboard } from './picture/interval';
import type { Theme } from './picture/palette';
import { type Picture, picture } from './picture/picture';
import { PictureFiles } from './picture_files';
import type { SharedRun } from './shared_run';

const SPEEDS = [1, 2, 4];

interface Choices extends Times {
  isInterval: boolean;
  theme: Theme;
  speed: number;
}

/** A string in place of a picture is the reason why it cannot be made. */
interface Output {
  still: Picture | string;
  film: Film | string | null;
}

export class PictureTab {
  readonly #changed: (status: string) => void;
  readonly #files: PictureFiles;
  #shared: SharedRun | null = null;
  #choices: Choices = { isInterval: false, theme: 'light', speed: 1, from: 0, to: 0 };
  #cached: Output | null = null;

  /** `changed` redraws the dialog with this status. */
  constructor(changed: (status: string) => void) {
    this.#changed = changed;
    this.#files = new PictureFiles(changed);
  }

  open(shared: SharedRun, theme: Theme): void {
    const { caption, now, end } = shared.pictured;
    this.#shared = shared;
    this.#choices = { ...this.#choices, theme, from: caption, to: caption < now ? now : end };
  }

  close(): void {
    this.#files.stop();
    this.#shared = null;
    this.#cached = null;
  }

  get svg(): string {
    const { still } = this.#output;
    return typeof still === 'string' ? '' : still.svg;
  }

  get refusal(): string | null {
    const { still } = this.#output;
    return typeof still === 'string' ? still : null;
  }

  get #output(): Output {
    const { isInterval, theme, speed, from, to } = this.#choices;
    const shared = this.#shared;
    if (shared === null || (isInterval && from > to)) return { still: words.backwards, film: null };
    const attempt = <T>(work: (camera: Camera) => T): T | string =>
      shared.withCamera((camera) => withinLimits(() => work(camera))) ?? words.failed;
    const { now, place } = shared.pictured;
    const interval = (camera: Camera) => {
      const marks = camera.interval(from, to);
      // Other steps may follow the one on screen at the same time.
      return to === now ? { ...marks, to: place } : marks;
    };
    const shots = (camera: Camera) => (isInterval ? storyboard(camera, interval(camera)) : [camera.shot(place)]);
    this.#cached ??= {
      still: attempt((camera) => picture(shots(camera), theme)),
      film: isInterval ? attempt((camera) => film(camera, interval(camera), speed)) : null,
    };
    return this.#cached;
  }

  #choose(change: Partial<Choices>): void {
    this.#choices = { ...this.#choices, ...change };
    this.#cached = null;
    this.#changed('');
  }

  choices(): TemplateResult {
    const { isInterval, theme, speed } = this.#choices;
    const { film } = this.#output;
    const { pictured } = this.#shared as SharedRun;
    const radio = (name: string, label: string, isChecked: boolean, change: Partial<Choices>) =>
      html`<label class="share-check"><input type="radio" name=${name} .checked=${isChecked} @change=${() => this.#choose(change)} /> ${label}</label>`;
    const ofInterval = () => html`<div class="share-choices">
        ${intervalFields(this.#choices, pictured, (times) => this.#choose(times))}
      </div>
      <div class="share-choices" role="radiogroup" aria-label=${words.speed}><span class="quiet">${words.speed}</span>
        ${SPEEDS.map((one) => radio('speed', `${one}×`, one === speed, { speed: one }))}
      </div>
      <p class="share-about" aria-live="polite">${typeof film === 'string' ? film : film && words.length(film.seconds, MAX_SECONDS)}</p>`;
    return html`<div class="share-choices">
        <div class="share-choices" role="radiogroup" aria-label=${words.extent}>
          ${radio('extent', words.moment, !isInterval, { isInterval: false })}
          ${radio('extent', words.interval, isInterval, { isInterval: true })}
        </div>
        ${checkbox(words.dark, theme === 'dark', () => this.#choose({ theme: theme === 'dark' ? 'light' : 'dark' }))}
      </div>
      ${isInterval ? ofInterval() : nothing}`;
  }

  preview(): unknown {
    const { svg } = this;
    return guard([svg], () => (svg === '' ? nothing : html`<div class="share-preview">${parseSvg(svg)}</div>`));
  }

  /** An animation needs an interval, so its button first asks for one. */
  buttons(): TemplateResult {
    const { still, film } = this.#output;
    const { isInterval, theme } = this.#choices;
    const [files, name] = [this.#files, fileName(this.#shared?.title ?? '')];
    const button = (label: string, act: (() => unknown) | false) =>
      html`<button type="button" class="quiet-button" ?disabled=${act === false} aria-disabled=${files.isBusy} @click=${() => act && !files.isBusy && act()}>${label}</button>`;
    const saveGif =
      typeof film === 'object' &&
      film !== null &&
      (() => files.save(`${name}.gif`, ({ gifFile }, progress) => gifFile(film, { theme, progress })));
    return html`${button(words.download('SVG'), typeof still !== 'string' && (() => files.saveSvg(name, still)))}
      ${button(words.download('PNG'), typeof still !== 'string' && (() => files.save(`${name}.png`, ({ pngFile }) => pngFile(still))))}
      ${button(isInterval ? words.download('GIF') : words.animate, isInterval ? saveGif : () => this.#choose({ isInterval: true }))}
      ${files.progressBar()}`;
  }
}

/** Returns the result of `work`, or the error message if the picture exceeds a limit. */
function withinLimits<T>(work: () => T): T | string {
  try {
    return work();
  } catch (error) {
    if (error instanceof RangeError) return error.message;
    throw error;
  }
}

/** Parsed as XML, like the saved file, so that the preview shows malformed markup. */
function parseSvg(svg: string): Element {
  return document.importNode(new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement, true);
}

function fileName(title: string): string {
  return (title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['highwater']).join('-');
}
