// The course's own pages, in the place of the stage: the list of chapters and levels with the learner's progress, which
// a link can carry to another browser, and the end of each chapter and of the main route, which is a short selection of
// the levels. The page's request says which is shown.

import { html, nothing, render, type TemplateResult } from 'lit/html.js';
import type { Chapter, Level } from '../../src/engine/course';
import { addressWithLink, pageAddress } from '../../src/link/address';
import { pack, unpackPasted } from '../../src/link/packed';
import { storageKey } from '../../src/model/saved/tab_storage';
import type { Send } from '../../src/model/store/intent';
import type { Store } from '../../src/model/store/store';
import { button, copyText } from '../../src/panel/controls';
import { closeButton } from '../../src/panel/widgets';
import { adoptStyle } from '../../src/render/nodes';
import { courseLabels } from '../../src/text/labels/course';
import { pageLabels } from '../../src/text/labels/page';
import { isOnSite, sitePage } from '../../src/text/site_pages';
import { chapterEnd, routeEnd } from './chapter_end';
import style from './course.css?inline';
import { progressOf, readProgress, SavedProgress, writeProgress } from './progress';

/** The start of the URL fragment in a link that carries progress. */
export const PROGRESS_LINK = '#progress.';

/** The name of the page that ends the main route. */
export const ROUTE_END = 'main_route';
const ORDER_KEY = 'course order';

/** The order in which the learner goes through the levels. */
export type Order = 'route' | 'chapters';

export class CoursePage {
  /** Empty until the course has been downloaded. */
  chapters: readonly Chapter[] = [];
  readonly progress: SavedProgress;
  readonly #element = Object.assign(document.createElement('section'), { className: 'course' });
  readonly #root: ShadowRoot;
  readonly #store: Store;
  /** Opens a level or one of these pages by its name. Null returns to the run. */
  readonly #goTo: (page: string | null) => void;
  /** That of the list in which the learner last chose a level. It survives a reload. */
  #order: Order;
  /** The chapter whose end is shown, or the route. Undefined for the list. */
  #ended: Chapter | typeof ROUTE_END | undefined;
  #notice = '';
  #progressLink: { address: string; copyStatus: string } | null = null;

  constructor(root: ShadowRoot, store: Store, goTo: (page: string | null) => void) {
    this.#goTo = goTo;
    this.#root = root;
    this.#store = store;
    this.#order = store.storage.read(ORDER_KEY) === 'chapters' ? 'chapters' : 'route';
    this.#element.setAttribute('aria-labelledby', 'course-title');
    this.#element.addEventListener('keydown', (event) => {
      // The shortcuts of the page are for the run, which is out of sight.
      event.stopPropagation();
      if (event.key === 'Escape') this.#goTo(null);
    });
    adoptStyle(root, style);
    this.progress = new SavedProgress(store.isFullPage ? () => localStorage : null, storageKey('progress'));
  }

  get levels(): Level[] {
    return this.chapters.flatMap(({ levels }) => levels);
  }

  get route(): Level[] {
    return this.levels.filter(({ route }) => route).sort((a, b) => Number(a.route) - Number(b.route));
  }

  /** A level that is not on the route goes on with its chapter. */
  orderAt(level: Level | undefined): Order {
    return level?.route ? this.#order : 'chapters';
  }

  /** Opens a level or a page, and keeps to this order from there on. */
  readonly follow = (order: Order, page: string): void => {
    this.#order = order;
    this.#store.storage.write(ORDER_KEY, order);
    this.#goTo(page);
  };

  /** Shows the end of a chapter or of the route, or else the list. */
  open(ended: Chapter | typeof ROUTE_END | undefined, notice = ''): void {
    this.#ended = ended;
    this.#notice = notice;
    this.#progressLink = null;
    // Another tab may have changed the stored progress.
    this.progress.reload();
    this.#root.querySelector('.playground > :is(.lesson, .main)')?.before(this.#element);
    this.redraw();
    this.#element.scrollTo(0, 0);
    // An embed that opens with the list must not take the focus from the page around it.
    if (this.#store.isFullPage || this.#root.activeElement !== null)
      this.#element.querySelector('h2')?.focus({ preventScroll: true });
  }

  close(): void {
    this.#element.remove();
  }

  /** Adds the progress that a link's fragment carries, and reports the result. */
  async importProgress(fragment: string): Promise<void> {
    const labels = courseLabels(this.#store.words);
    const unpacked = await unpackPasted(fragment.slice(PROGRESS_LINK.length));
    const progressOrProblem = 'text' in unpacked ? readProgress(unpacked.text) : 'damaged';
    const doneBefore = this.#countDone(this.levels);
    if (typeof progressOrProblem === 'string') this.#notice = labels.badLink[progressOrProblem];
    else {
      this.progress.add(progressOrProblem);
      this.#notice = labels.progressAdded({ count: this.#countDone(this.levels) - doneBefore });
    }
    this.redraw();
  }

  readonly #isDone = ({ name }: Level) => progressOf(this.progress.all, name).done;
  readonly #countDone = (levels: readonly Level[]) => levels.filter(this.#isDone).length;
  readonly redraw = () => void render(this.#page(), this.#element);

  #page(): TemplateResult {
    const { words } = this.#store;
    const ended = this.#ended;
    const send: Send = (intent) => this.#store.send(intent);
    if (ended === undefined) return this.#list();
    if (ended === ROUTE_END) return routeEnd(words, send);
    return chapterEnd(words, ended, this.chapters, (level) => this.follow('chapters', level), send);
  }

  /** The first level that is not done, from the one on screen on. After the route come the chapters. */
  get #next(): { level: Level | undefined; order: Order } {
    const order = this.route.every(this.#isDone) ? 'chapters' : this.#order;
    const levels = order === 'route' ? this.route : this.levels;
    const current = levels.findIndex(({ name }) => name === this.#store.state.story?.level);
    return { level: [...levels.slice(Math.max(0, current)), ...levels].find((level) => !this.#isDone(level)), order };
  }

  #list(): TemplateResult {
    const { words } = this.#store;
    const labels = courseLabels(words);
    const { level: nextLevel, order: nextOrder } = this.#next;
    const nextLabel = this.levels.some(this.#isDone) ? labels.resume : labels.start;
    const link = this.#progressLink;
    const path = (order: Order, heading: unknown, summary: string, levels: Level[], end: TemplateResult) => html`<li>
      <div class="chapter-head">
        <h3>${heading}</h3>
        <p class="quiet">${summary}
          <span>${labels.doneCount({ done: this.#countDone(levels), all: levels.length })}</span></p>
      </div>
      <ol class="levels">
        ${levels.map((level) => this.#levelItem(level, order, level === nextLevel && order === nextOrder))}
        <li data-kind="end">${end}</li></ol>
    </li>`;
    const chapterItem = ({ name, title, summary, levels }: Chapter, index: number) => {
      const heading = html`<span class="chapter-number">${index + 1}</span> ${title}`;
      const end = this.#link(name, 'chapters', html`<i></i><span>${labels.keep}</span>`);
      return path('chapters', heading, summary, levels, end);
    };
    const endOfRoute = this.#link(ROUTE_END, 'route', html`<i></i><span>${labels.takeHome}</span>`);
    const essayLink = html`<a class="to-essay" href=${sitePage(words, 'learn/')}>${labels.readEssay}</a>`;
    const notice = this.#notice && html`<p class="note">${this.#notice}</p>`;
    return html`<div class="course-head">
        <h2 id="course-title" tabindex="-1">${labels.title}</h2>
        ${closeButton(words, () => this.#goTo(null))}
        <p class="quiet">${labels.introduction} ${isOnSite(this.#root.host) ? essayLink : nothing}</p>
        ${nextLevel && button(nextLabel(nextLevel), () => this.follow(nextOrder, nextLevel.name), 'primary')}
      </div>
      <div role="status">${notice}${this.storageNote(this.redraw)}</div>
      <ul class="chapters route">${path('route', labels.route, labels.routeSummary, this.route, endOfRoute)}</ul>
      <p class="by-chapter">${labels.byChapter({ levels: this.levels.length })}</p>
      <ol class="chapters">${this.chapters.map(chapterItem)}</ol>
      <div class="course-foot">
        <p class="quiet">${this.#store.isFullPage ? labels.storedLocally : labels.notStored}</p>
        ${button(labels.moveProgress, () => void this.#copyProgressLink())}
        ${
          link &&
          html`<label class="field">${labels.linkLabel}
            ${link.copyStatus}<input class="input" readonly .value=${link.address} /></label>`
        }
      </div>`;
  }

  /** A link to a level, or to the end of a chapter or of the route. */
  #link(name: string, order: Order, content: TemplateResult): TemplateResult {
    const onClick = (event: MouseEvent) => {
      // With a modifier key, the browser opens the address in another tab or window.
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      this.follow(order, name);
    };
    return html`<a href=${this.#addressOf(name)} data-level=${order === 'chapters' ? name : nothing}
      aria-current=${name === this.#store.state.story?.level} @click=${onClick}>${content}</a>`;
  }

  /** The address that opens a level; with an empty name, the list of levels. */
  #addressOf(levelName: string, fragment = ''): string {
    const address = new URL(pageAddress(this.#store.words, this.#root.host as HTMLElement));
    address.searchParams.set('learn', levelName);
    return addressWithLink(address.href, fragment);
  }

  async #copyProgressLink(): Promise<void> {
    const labels = pageLabels(this.#store.words);
    const address = this.#addressOf('', PROGRESS_LINK + (await pack(writeProgress(this.progress.all))));
    const copyStatus = (await copyText(address)) ? labels.copied : labels.notCopied;
    this.#progressLink = { address, copyStatus };
    this.redraw();
    this.#element.querySelector('input')?.focus();
    this.#element.querySelector('input')?.select();
  }

  levelList(levels: readonly Level[], order: Order): TemplateResult {
    return html`<ol class="levels">${levels.map((level) => this.#levelItem(level, order))}</ol>`;
  }

  /** Below a level's title is the learner's best solution, else the number of right answers, else the kind of level. */
  #levelItem(level: Level, order: Order, isNext = false): TemplateResult {
    const labels = courseLabels(this.#store.words);
    const { name, kind, title, asks: hasQuestions } = level;
    const { done, solutions, answers } = progressOf(this.progress.all, name);
    const [best] = solutions;
    const verdicts = Object.values(answers); // For each answered question, whether the answer was right.
    // Where the learner chooses settings instead of making moves, the solution's text is those settings.
    const solutionText = best && (kind === 'challenge' ? labels.solvedIn({ moves: best.moves }) : best.text);
    const scoreText =
      verdicts.length > 0 && labels.predicted({ right: verdicts.filter(Boolean).length, all: verdicts.length });
    const content = html`<i role=${done ? 'img' : nothing} aria-label=${done ? labels.isDone : nothing}></i>
      <span>${title}
        <small>${solutionText || scoreText || (hasQuestions ? labels.predict : labels.kinds[kind])}</small></span>`;
    return html`<li data-state=${done ? 'holds' : 'open'} data-kind=${kind} ?data-next=${isNext}
      >${this.#link(name, order, content)}</li>`;
  }

  /** Says why progress is not saved. Offers to back up unreadable progress, unless the browser `refused` storage. */
  storageNote(redraw: () => void): unknown {
    const labels = courseLabels(this.#store.words);
    const { problem } = this.progress;
    if (problem === null) return nothing;
    const backUp = () => {
      this.progress.setAside();
      redraw();
    };
    return html`<p class="note">${labels.storageProblems[problem]}
      ${problem === 'refused' ? nothing : button(labels.backUp, backUp, 'plain')}</p>`;
  }
}
