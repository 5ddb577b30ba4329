// The dialog that lists the course's chapters and levels with the learner's progress, which a link can carry to
// another browser. The store's `coursePage` is '' while this list is shown, and null when the course is closed.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Chapter, Level } from '../engine/course';
import { progressOf, readProgress, SavedProgress, writeProgress } from '../model/saved/progress';
import { storageKey } from '../model/saved/tab_storage';
import type { Store } from '../model/store/store';
import { button, closeButton, copyText } from '../panel/controls';
import { Modal } from '../panel/modal';
import { pageAddress } from '../share/address';
import { pack, unpack } from '../share/packed';
import { copyLinkWords } from '../text/labels/copy_link';
import { courseWords as words } from '../text/labels/course';
import { setLanguage } from '../text/language';
import style from './learn.css?inline';

/** The start of the URL fragment in a link that carries progress. */
export const PROGRESS_LINK = '#progress.';

export class CourseDialog extends Modal {
  /** Empty until the course has been downloaded. */
  chapters: readonly Chapter[] = [];
  readonly progress: SavedProgress;
  readonly #store: Store;
  readonly #openLevel: (level: Level) => void;
  #notice = '';
  #progressLink: { address: string; copyStatus: string } | null = null;

  constructor(root: ShadowRoot, store: Store, openLevel: (level: Level) => void) {
    const onClose = () => store.state.coursePage === '' && store.send({ kind: 'learn', page: null });
    super(root, 'large-dialog', { name: 'course', style, onClose });
    this.#store = store;
    this.#openLevel = openLevel;
    this.progress = new SavedProgress(store.isFullPage ? () => localStorage : null, storageKey('progress'));
  }

  get levels(): Level[] {
    return this.chapters.flatMap(({ levels }) => levels);
  }

  open(notice: string): void {
    this.#notice = notice;
    this.#progressLink = null;
    // Another tab may have changed the stored progress.
    this.progress.reload();
    this.show(this.#content());
  }

  /** Adds the progress that a link's fragment carries, and reports the result. */
  async importProgress(fragment: string): Promise<void> {
    const unpacked = await unpack(fragment.slice(PROGRESS_LINK.length));
    setLanguage(this.#store.language);
    const progressOrProblem = 'text' in unpacked ? readProgress(unpacked.text) : 'damaged';
    const doneBefore = this.#countDone(this.levels);
    if (typeof progressOrProblem === 'string') this.#notice = words.badLink[progressOrProblem];
    else {
      this.progress.add(progressOrProblem);
      this.#notice = words.progressAdded({ count: this.#countDone(this.levels) - doneBefore });
    }
    this.#redraw();
  }

  readonly #isDone = ({ name }: Level) => progressOf(this.progress.all, name).done;
  readonly #countDone = (levels: readonly Level[]) => levels.filter(this.#isDone).length;
  readonly #redraw = () => this.element.open && this.show(this.#content());

  #content(): TemplateResult {
    const nextLevel = this.levels.find((level) => !this.#isDone(level));
    const nextLabel = this.levels.some(this.#isDone) ? words.resume : words.start;
    const link = this.#progressLink;
    const chapterItem = ({ title, summary, levels }: Chapter, index: number) => html`<li>
      <h3><span class="quiet">${index + 1}</span> ${title}</h3>
      <p class="quiet">${summary}
        <span>${words.doneCount({ done: this.#countDone(levels), all: levels.length })}</span></p>
      ${this.levelList(levels)}
    </li>`;
    const notice = this.#notice && html`<p class="note">${this.#notice}</p>`;
    return html`<div class="course-head">
        <h2 id="course-title">${words.title}</h2>
        ${closeButton(() => this.#store.send({ kind: 'learn', page: null }))}
        <p class="quiet">${words.introduction}</p>
        ${
          nextLevel &&
          html`<button type="button" class="primary" autofocus
            @click=${() => this.#openLevel(nextLevel)}>${nextLabel({ title: nextLevel.title })}</button>`
        }
      </div>
      <div role="status">${notice}${this.storageNote(this.#redraw)}</div>
      <ol class="chapters">${this.chapters.map(chapterItem)}</ol>
      <div class="course-foot">
        <p class="quiet">${this.#store.isFullPage ? words.storedLocally : words.notStored}</p>
        ${button(words.moveProgress, () => void this.#copyProgressLink())}
        ${
          link &&
          html`<label class="field">${words.linkLabel}
            ${link.copyStatus}<input class="input" readonly .value=${link.address} /></label>`
        }
      </div>`;
  }

  /** The address that opens a level; with an empty name, the list of levels. */
  #addressOf(levelName: string): string {
    const address = new URL(pageAddress((this.element.getRootNode() as ShadowRoot).host as HTMLElement));
    address.searchParams.set('learn', levelName);
    return address.href;
  }

  async #copyProgressLink(): Promise<void> {
    const address = this.#addressOf('') + PROGRESS_LINK + (await pack(writeProgress(this.progress.all)));
    setLanguage(this.#store.language);
    const copyStatus = (await copyText(address)) ? copyLinkWords.copied : copyLinkWords.notCopied;
    this.#progressLink = { address, copyStatus };
    this.#redraw();
    this.element.querySelector('input')?.focus();
    this.element.querySelector('input')?.select();
  }

  levelList(levels: readonly Level[]): TemplateResult {
    return html`<ol class="levels">${levels.map((level) => this.#levelItem(level))}</ol>`;
  }

  /** Below a level's title is the learner's best solution, else the number of right answers, else the kind of level. */
  #levelItem(level: Level): TemplateResult {
    const { name, kind, title, asks: hasQuestions } = level;
    const { done, solutions, answers } = progressOf(this.progress.all, name);
    const [best] = solutions;
    const verdicts = Object.values(answers); // For each answered question, whether the answer was right.
    // In a `search` level the learner chooses settings instead of making moves, so the solution's text is those
    // settings.
    const solutionText = best && (kind === 'search' ? best.text : words.solvedIn({ moves: best.moves }));
    const scoreText =
      verdicts.length > 0 && words.predicted({ right: verdicts.filter(Boolean).length, all: verdicts.length });
    const onClick = (event: MouseEvent) => {
      // With a modifier key, the browser opens the address in another tab or window.
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      this.#openLevel(level);
    };
    return html`<li data-state=${done ? 'holds' : 'open'}>
      <a href=${this.#addressOf(name)} data-level=${name} aria-current=${name === this.#store.state.story?.level}
        @click=${onClick}>
        <i role=${done ? 'img' : nothing} aria-label=${done ? words.isDone : nothing}></i>
        <span>${title}
          <small>${solutionText || scoreText || (hasQuestions ? words.predict : words.kinds[kind])}</small></span>
      </a>
    </li>`;
  }

  /** Says why progress is not saved. Offers to back up unreadable progress, unless the browser `refused` storage. */
  storageNote(redraw: () => void): unknown {
    const { problem } = this.progress;
    if (problem === null) return nothing;
    const backUp = () => {
      this.progress.setAside();
      redraw();
    };
    return html`<p class="note">${words.storageProblems[problem]}
      ${problem === 'refused' ? nothing : button(words.backUp, backUp, 'plain')}</p>`;
  }
}
