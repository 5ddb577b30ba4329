// Encodes and downloads the files of Share → Picture, one at a time, with a progress bar and a button to stop.

import { html, nothing } from 'lit/html.js';
import { withTimeout } from '../../engine/download';
import { inNextTask } from '../../model/run/slices';
import { button } from '../../panel/controls';
import { saveFile } from '../../panel/download';
import { shareLabels } from '../../text/labels/share';
import type { Words } from '../../text/words';

type Encode = (encoders: typeof import('./canvas'), onProgress: (share: number) => Promise<void>) => Promise<Blob>;

/** Encoding yields to the event loop after this long, to paint the progress and to handle *Stop*. */
const SLICE_MS = 40;

export class PictureFiles {
  readonly #words: Words;
  /**
   * The file being made, and the share of it that is done, from 0 to 1. `save` stops when this is no longer its job.
   */
  #job: { share: number } | null = null;

  /** `showStatus` redraws the dialog with a status message. */
  constructor(
    words: Words,
    private readonly showStatus: (status: string) => void,
  ) {
    this.#words = words;
  }

  get isBusy(): boolean {
    return this.#job !== null;
  }

  /** Ends the job, whether or not it is complete. */
  finish(status = ''): void {
    this.#job = null;
    this.showStatus(status);
  }

  progressBar(): unknown {
    const labels = shareLabels(this.#words);
    if (this.#job === null) return nothing;
    const stop = ({ target }: Event) => {
      // This button is about to be removed, so another one gets the focus.
      (target as HTMLElement).parentElement?.querySelector<HTMLElement>('button:enabled')?.focus();
      this.finish(labels.stopped);
    };
    return html`<progress .value=${this.#job.share} aria-label=${labels.encoding}></progress>
      ${button(labels.stop, stop)}`;
  }

  download(name: string, file: Blob): void {
    saveFile(name, file, file.type);
    this.finish(shareLabels(this.#words).saved({ name, kilobytes: Math.ceil(file.size / 1000) }));
  }

  async save(name: string, encode: Encode): Promise<void> {
    const labels = shareLabels(this.#words);
    const job = { share: 0 };
    this.#job = job;
    this.showStatus(labels.loading);
    let sliceStart = performance.now();
    const onProgress = async (share: number) => {
      job.share = share;
      if (this.#job === job && performance.now() - sliceStart > SLICE_MS) {
        this.showStatus('');
        await new Promise<void>(inNextTask);
        sliceStart = performance.now();
      }
      if (this.#job !== job) throw new DOMException('stopped', 'AbortError');
    };
    const encoders = await withTimeout('share', import('./canvas')).catch(() => null);
    if (this.#job !== job) return;
    if (encoders === null) return this.finish(labels.encoderNotLoaded);
    this.showStatus('');
    try {
      const file = await encode(encoders, onProgress);
      if (this.#job === job) this.download(name, file);
    } catch (error) {
      if (this.#job === job) this.finish(error instanceof RangeError ? error.message : labels.failed);
    }
  }
}
