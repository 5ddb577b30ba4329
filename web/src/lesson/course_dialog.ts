// The course's list of chapters and levels, with the learner's progress and the link that moves it to another browser.

import { html, nothing, render, type TemplateResult } from 'lit/html.js';
import type { Chapter, Level } from '../engine/course';
import { progressOf, readProgress, type SavedProgress, writeProgress } from '../model/progress';
import { button, closeButton } from '../panel/controls';
import { pack, unpack } from '../share/packed';
import { courseWords as words } from '../text/learn';
import { pageWords } from '../text/page';
import { faultWords } from '../text/problem';
import { largeDialog } from './large_dialog';

/** The fragment of a link that carries progress. */
export const PROGRESS_LINK = '#progress.';

export interface CourseHost {
  progress: SavedProgress;
  isStored: boolean;
  /** The address of a level; with an empty name, of the list. */
  addressOf(name: string): string;
  choose(level: Level): void;
  dismiss(): void;
}

export class CourseDialog {
  readonly #dialog: HTMLDialogElement;
  readonly #host: CourseHost;
  #chapters: readonly Chapter[] = [];
  #currentLevelName: string | undefined;
  #notice = '';
  #link: { address: string; status: string } | null = null;

  constructor(root: ShadowRoot, host: CourseHost) {
    this.#host = host;
    this.#dialog = largeDialog(root, 'course', host.dismiss);
  }

  open(chapters: readonly Chapter[], current: string | undefined, notice: string): void {
    [this.#chapters, this.#currentLevelName, this.#notice, this.#link] = [chapters, current, notice, null];
    // Adding nothing reads the stored progress again, which another tab may have changed.
    this.#host.progress.add({});
    this.#draw();
    if (!this.#dialog.open) this.#dialog.showModal();
  }

  close(): void {
    this.#dialog.close();
    render(nothing, this.#dialog);
  }

  end(): void {
    this.#dialog.remove();
  }

  /** Adds the progress that a link carries, and reports the result. */
  async receive(fragment: string): Promise<void> {
    const unpacked = await unpack(fragment.slice(PROGRESS_LINK.length));
    const received = 'text' in unpacked ? readProgress(unpacked.text) : 'damaged';
    const before = this.#countDone(this.#levels);
    if (typeof received !== 'string') this.#host.progress.add(received);
    this.#notice =
      typeof received === 'string' ? words.badLink[received] : words.progressAdded(this.#countDone(this.#levels) - before);
    this.#draw();
  }

  get #levels(): Level[] {
    return this.#chapters.flatMap(({ levels }) => levels);
  }

  #countDone(levels: readonly Level[]): number {
    return levels.filter(({ name }) => progressOf(this.#host.progress.all, name).done).length;
  }

  #draw(): void {
    const { progress, isStored } = this.#host;
    const next = this.#levels.find((level) => this.#countDone([level]) === 0);
    const done = this.#countDone(this.#levels);
    render(
      html`<div class="course-head">
          <h2 id="course-title">${words.title}</h2>
          ${closeButton(pageWords.close, () => this.#host.dismiss())}
          <p class="quiet">${words.introduction}</p>
          ${next && html`<button type="button" class="primary" autofocus @click=${() => this.#host.choose(next)}>${(done === 0 ? words.start : words.resume)(next.title)}</button>`}
        </div>
        <div role="status">
          ${this.#notice ? html`<p class="note">${this.#notice}</p>` : nothing}${storageProblem(progress, () => this.#draw())}
        </div>
        <ol class="chapters">${this.#chapters.map((chapter, index) => this.#chapter(chapter, index))}</ol>
        <div class="course-foot">
          <p class="quiet">${isStored ? words.storedLocally : words.notStored}</p>
          ${button(words.moveProgress, () => void this.#makeLink())}${this.#linkField()}
        </div>`,
      this.#dialog,
    );
  }

  #chapter({ title, summary, levels }: Chapter, index: number): TemplateResult {
    return html`<li>
      <h3><span class="quiet">${index + 1}</span> ${title}</h3>
      <p class="quiet">${summary} <span>${words.doneCount(this.#countDone(levels), levels.length)}</span></p>
      ${levelList(levels, this.#currentLevelName, this.#host)}
    </li>`;
  }

  async #makeLink(): Promise<void> {
    const address = this.#host.addressOf('') + PROGRESS_LINK + (await pack(writeProgress(this.#host.progress.all)));
    const isCopied = await navigator.clipboard?.writeText(address).then(
      () => true,
      () => false,
    );
    this.#link = { address, status: isCopied ? faultWords.copied : faultWords.notCopied };
    this.#draw();
    this.#dialog.querySelector('input')?.focus();
    this.#dialog.querySelector('input')?.select();
  }

  #linkField(): unknown {
    if (this.#link === null) return nothing;
    return html`<label class="field">${words.linkLabel} ${this.#link.status}<input class="input" readonly .value=${this.#link.address} /></label>`;
  }
}

export function levelList(levels: readonly Level[], current: string | undefined, host: CourseHost): TemplateResult {
  return html`<ol class="levels">${levels.map((level) => levelItem(level, current, host))}</ol>`;
}

function levelItem(level: Level, current: string | undefined, host: CourseHost): TemplateResult {
  const { name, kind, title, asks } = level;
  const { done, solutions, answers } = progressOf(host.progress.all, name);
  const [[best], predictions] = [solutions, Object.values(answers)];
  const predicted = predictions.length > 0 && words.predicted(predictions.filter(Boolean).length, predictions.length);
  const solved = best && (kind === 'search' ? best.text : words.solvedIn(best.moves));
  const follow = (event: MouseEvent) => {
    // With a modifier key, the browser opens the address in another tab or window.
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    host.choose(level);
  };
  return html`<li data-state=${done ? 'holds' : 'open'}>
    <a href=${host.addressOf(name)} data-level=${name} aria-current=${name === current} @click=${follow}>
      <i role=${done ? 'img' : nothing} aria-label=${done ? words.isDone : nothing}></i>
      <span>${title} <small>${solved || predicted || (asks ? words.predict : words.kinds[kind])}</small></span>
    </a>
  </li>`;
}

/** Says that progress is not being saved, and why. */
export function storageProblem(progress: SavedProgress, changed: () => void): unknown {
  const { problem } = progress;
  if (problem === null) return nothing;
  const setAside = () => {
    progress.setAside();
    changed();
  };
  return html`<p class="note">${words.storageProblems[problem]}
    ${problem === 'refused' ? nothing : html`<button type="button" class="plain" @click=${setAside}>${words.backUp}</button>`}</p>`;
}
