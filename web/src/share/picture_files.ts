// Makes and saves the files of Share → Picture, with progress and a way to stop.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { inTime } from '../engine/download';
import { inNextTask } from '../model/slices';
import { download } from '../panel/download';
import { pictureTabWords as words } from '../text/picture';
import type { Picture } from './picture/picture';

type Encoders = typeof import('./canvas');

/** The page gets a turn at least this often (ms), to paint the progress and to handle *Stop*. */
const SLICE_MS = 40;

export class PictureFiles {
  readonly #showStatus: (status: string) => void;
  /** The file being made, and its progress from 0 to 1. */
  #job: { done: number } | null = null;

  /** `changed` redraws the dialog with this status. */
  constructor(changed: (status: string) => void) {
    this.#showStatus = changed;
  }

  get isBusy(): boolean {
    return this.#job !== null;
  }

  saveSvg(name: string, { svg }: Picture): void {
    this.#showStatus(downloadAndDescribe(`${name}.svg`, new Blob([svg], { type: 'image/svg+xml' })));
  }

  stop(): void {
    this.#job = null;
  }

  progressBar(): TemplateResult | typeof nothing {
    if (this.#job === null) return nothing;
    const stop = ({ target }: Event) => {
      // This button is about to be removed.
      (target as HTMLElement).parentElement?.querySelector<HTMLElement>('button:enabled')?.focus();
      this.stop();
      this.#showStatus(words.stopped);
    };
    return html`<progress .value=${this.#job.done} aria-label=${words.making}></progress>
      <button type="button" class="quiet-button" @click=${stop}>${words.stop}</button>`;
  }

  /** Loads the encoders, makes a file with them and saves it. */
  async save(name: string, make: (encoders: Encoders, progress: (done: number) => Promise<void>) => Promise<Blob>) {
    if (this.#job !== null) return;
    const job = { done: 0 };
    this.#job = job;
    this.#showStatus(words.loading);
    let lastTurn = performance.now();
    const progress = async (done: number) => {
      if (this.#job === job && performance.now() - lastTurn > SLICE_MS) {
        job.done = done;
        this.#showStatus('');
        await new Promise<void>(inNextTask);
        lastTurn = performance.now();
      }
      if (this.#job !== job) throw new DOMException('stopped', 'AbortError');
    };
    let status: string = words.notLoaded;
    try {
      const encoders = await inTime('share', import('./canvas'));
      status = words.failed;
      if (this.#job !== job) return;
      this.#showStatus('');
      const file = await make(encoders, progress);
      if (this.#job === job) status = downloadAndDescribe(name, file);
    } catch (error) {
      if (error instanceof RangeError) status = error.message;
    }
    if (this.#job !== job) return;
    this.#job = null;
    this.#showStatus(status);
  }
}

function downloadAndDescribe(name: string, file: Blob): string {
  download(name, file, file.type);
  return words.saved(name, Math.ceil(file.size / 1000));
}
