// The Learn feature. It follows the state, and shows the course's list, a challenge or a story's questions.
// The course itself is a further download, which a trainer's own story does not need.

import { html, nothing, render } from 'lit/html.js';
import type { Chapter, Level } from '../engine/course';
import type { Intent } from '../model/intent';
import { progressOf, SavedProgress } from '../model/progress';
import type { Store } from '../model/store';
import { noStorage, storageKey } from '../model/tab_storage';
import { icon } from '../panel/icon';
import { isTyping } from '../panel/keys';
import { sharedStyleSheet } from '../render/sheet';
import { pageAddress } from '../share/address';
import { fnv1aHash } from '../share/hash';
import { courseWords as words } from '../text/learn';
import { ChallengePlay } from './challenge';
import { challengeView } from './challenge_view';
import { CourseDialog, type CourseHost, levelList, PROGRESS_LINK, storageProblem } from './course_dialog';
import style from './learn.css?inline';
import type { LessonContext, Notes } from './lesson_context';
import { Questions } from './questions';

const NO_NOTES: Notes = { hints: 0, answers: {} };
const notesKey = (story: string) => `lesson ${fnv1aHash(story)}`;

export class Learn {
  readonly #host: HTMLElement;
  readonly #root: ShadowRoot;
  readonly #store: Store;
  readonly #container = Object.assign(document.createElement('div'), { className: 'lesson' });
  readonly #progress: SavedProgress;
  readonly #course: CourseHost;
  readonly #dialog: CourseDialog;
  readonly #listening = new AbortController();
  #chapters: readonly Chapter[] | null = null;
  #isCourseRequested = false;
  /** What `state.learn` was when it was last acted on. */
  #handledPage: string | null = null;
  /** The text of the story on screen, if it is a lesson. */
  #lessonText: string | null = null;
  #lesson: ChallengePlay | Questions | null = null;
  #notes = NO_NOTES;
  #lastNewsKey: string | undefined;

  constructor(host: HTMLElement, root: ShadowRoot, store: Store) {
    [this.#host, this.#root, this.#store] = [host, root, store];
    const isStored = store.storage !== noStorage;
    this.#progress = new SavedProgress(isStored ? () => localStorage : null, storageKey('progress'));
    this.#course = {
      progress: this.#progress,
      isStored,
      addressOf: (name) => {
        const address = new URL(pageAddress(host));
        address.searchParams.set('learn', name);
        return address.href;
      },
      choose: (level) => this.#choose(level),
      dismiss: () => store.state.coursePage === '' && store.send({ kind: 'learn', page: null }),
    };
    this.#dialog = new CourseDialog(root, this.#course);
    root.adoptedStyleSheets.push(sharedStyleSheet(style));
    store.intercept = (intent) => this.#intercept(intent);
    const { signal } = this.#listening;
    root.addEventListener('keydown', (event) => this.#onKeyDown(event as KeyboardEvent), { signal });
    if (!host.hasAttribute('fragment')) return;
    addEventListener('keydown', (event) => event.target === document.body && this.#onKeyDown(event), { signal });
    addEventListener('hashchange', () => this.#receiveProgress(), { signal });
  }

  open(): void {
    this.update();
  }

  end(): void {
    this.#listening.abort();
    this.#dialog.end();
    this.#container.remove();
  }

  update(): void {
    const { coursePage: learn, story, shown } = this.#store.state;
    if (learn !== null || story?.level) void this.#fetchCourse();
    if (learn !== this.#handledPage && this.#chapters !== null) this.#openPage(learn, this.#chapters);
    const isLesson = story?.name === null && Boolean(story.level || shown?.lesson);
    const text = isLesson ? this.#store.read((run) => run.story) : null;
    if (text !== this.#lessonText) this.#startLesson(text);
    if (shown !== null) this.#lesson?.update(shown);
    this.#draw();
  }

  async #fetchCourse(): Promise<void> {
    if (this.#isCourseRequested) return;
    this.#isCourseRequested = true;
    const retry = () => {
      this.#isCourseRequested = false;
      this.#store.send({ kind: 'learn', page });
    };
    const page = this.#store.state.coursePage;
    const course = await this.#store.download('course', import('../engine/course'), retry);
    if (this.#listening.signal.aborted) return;
    if (course === null) return this.#store.send({ kind: 'learn', page: null });
    this.#chapters = course.chapters;
    this.update();
  }

  get #levels(): Level[] {
    return this.#chapters?.flatMap(({ levels }) => levels) ?? [];
  }

  /** The level on screen. A story that was edited is no longer the level that it came from. */
  get #level(): Level | undefined {
    return this.#levels.find(({ name, text }) => name === this.#store.state.story?.level && text === this.#lessonText);
  }

  /** Null closes the course's list, and a level's name opens that level. '' or an unknown name opens the list. */
  #openPage(page: string | null, chapters: readonly Chapter[]): void {
    this.#handledPage = page;
    const level = this.#levels.find(({ name }) => name === page);
    if (page === null) this.#dialog.close();
    else if (level !== undefined) queueMicrotask(() => this.#choose(level));
    else {
      this.#dialog.open(chapters, this.#store.state.story?.level, page && words.unknownLevel(page));
      this.#handledPage = '';
      this.#receiveProgress();
      queueMicrotask(() => {
        this.#store.send({ kind: 'learn', page: '' });
        if (this.#lesson !== null) this.#store.send({ kind: 'pause' });
      });
    }
  }

  /** Imports progress from a link in the address, and removes that link so that it is not passed on by accident. */
  #receiveProgress(): void {
    const fragment = location.hash;
    if (!this.#host.hasAttribute('fragment') || !fragment.startsWith(PROGRESS_LINK)) return;
    if (this.#handledPage === null) this.#store.send({ kind: 'learn', page: '' });
    else {
      history.replaceState(history.state, '', location.pathname + location.search);
      void this.#dialog.receive(fragment);
    }
  }

  #choose({ name, title, text }: Level): void {
    this.#store.send({ kind: 'learn', page: null });
    if (text === null) {
      void this.#openSearchLevel(name);
      return;
    }
    // A level that is opened again asks its questions again.
    this.#store.storage.write(notesKey(text), null);
    this.#startLesson(null);
    this.#store.send({ kind: 'own-story', text, title, level: name });
    this.#root.querySelector('.playground')?.scrollTo(0, 0);
  }

  async #openSearchLevel(name: string): Promise<void> {
    const retry = () => this.#store.send({ kind: 'learn', page: name });
    const search = await this.#store.download('loss', import('./find_loss'), retry);
    if (this.#listening.signal.aborted) return;
    search?.openLevel(this.#root, this.#store, (text) =>
      this.#progress.record(name, { done: true, solutions: [{ text, moves: 0 }] }),
    );
  }

  /** Goes to a neighbour of the level on screen, or where there is none to the list. */
  #goBy(step: 1 | -1): void {
    const level = this.#level && this.#levels[this.#levels.indexOf(this.#level) + step];
    if (level === undefined) this.#store.send({ kind: 'learn', page: '' });
    else this.#choose(level);
  }

  #startLesson(text: string | null): void {
    this.#lessonText = text;
    this.#lesson = null;
    if (text === null) return;
    const store = this.#store;
    this.#notes = { ...NO_NOTES, ...(store.storage.read(notesKey(text)) as Notes | null) };
    const context: LessonContext = {
      store,
      notes: () => this.#notes,
      note: (change) => {
        this.#notes = { ...this.#notes, ...change };
        store.storage.write(notesKey(text), this.#notes);
        this.#draw();
      },
      progress: () => (this.#level ? progressOf(this.#progress.all, this.#level.name) : null),
      record: (change) => this.#level && this.#progress.record(this.#level.name, change),
      dispatch: (name, detail) =>
        this.#host.dispatchEvent(new CustomEvent(name, { detail: { level: this.#level?.name ?? null, ...detail } })),
      nextLevel: () => (this.#level ? () => this.#goBy(1) : null),
    };
    const challenge = store.read((run) => run.session.challenge());
    this.#lesson = challenge ? new ChallengePlay(context, challenge) : new Questions(context);
  }

  #intercept(intent: Intent): boolean {
    const { shown, story } = this.#store.state;
    // After a failed download, pressing Learn is another try.
    if (intent.kind === 'learn' && intent.page !== null && this.#chapters === null) this.#isCourseRequested = false;
    if (this.#lesson instanceof ChallengePlay) return this.#lesson.intercept(intent);
    const goesOn = intent.kind === 'next' || (intent.kind === 'play' && intent.direction === 'forwards');
    if (goesOn && this.#lesson?.turnToWaiting()) return true;
    const isLevelOver = intent.kind === 'next' && shown?.nextAction === 'story' && story?.level !== undefined;
    if (isLevelOver) this.#goBy(1);
    return isLevelOver;
  }

  /** The keys 1 to 9 answer a question. */
  #onKeyDown(event: KeyboardEvent): void {
    const { key, target, ctrlKey, altKey, metaKey } = event;
    if (!/^[1-9]$/.test(key) || ctrlKey || altKey || metaKey || isTyping(target) || this.#root.querySelector(':modal'))
      return;
    // A comparison hides the question.
    if (this.#store.state.whatIf !== null) return;
    if (this.#lesson instanceof Questions && this.#lesson.answer(Number(key) - 1)) event.preventDefault();
  }

  #draw(): void {
    const { state } = this.#store;
    const [lesson, { shown }] = [this.#lesson, state];
    if (lesson === null || shown === null || state.whatIf !== null) {
      this.#container.remove();
      return;
    }
    if (!this.#container.isConnected) this.#root.querySelector('.playground > .main')?.before(this.#container);
    const navigation = this.#navigation();
    const isChallenge = lesson instanceof ChallengePlay;
    this.#container.dataset.kind = isChallenge ? 'challenge' : 'questions';
    render(
      isChallenge ? challengeView(lesson, state, shown, navigation) : lesson.view(shown, navigation),
      this.#container,
    );
    this.#bringNewsIntoView();
  }

  /** On a phone a question, its outcome or a verdict (marked `data-news`) may appear outside the window. An embed does not scroll its host. */
  #bringNewsIntoView(): void {
    const news = this.#container.querySelector<HTMLElement>('[data-news]');
    const key = news?.dataset.news;
    if (key !== this.#lastNewsKey && this.#host.hasAttribute('fragment')) news?.scrollIntoView({ block: 'nearest' });
    this.#lastNewsKey = key;
  }

  #navigation(): unknown {
    const level = this.#level;
    const chapter = level && this.#chapters?.find(({ levels }) => levels.includes(level));
    if (!level || !chapter) return nothing;
    const { levels } = chapter;
    const place = words.levelNumber((this.#chapters?.indexOf(chapter) ?? 0) + 1, levels.indexOf(level) + 1, levels.length);
    const neighbour = (step: 1 | -1, label: string) =>
      html`<button type="button" class="plain icon-button" aria-label=${label} title=${label} @click=${() => this.#goBy(step)}>${icon(step > 0 ? 'step' : 'stepBack')}</button>`;
    // The chapter's levels fill the column until a story has a question to show.
    const outline = html`<div class="outline"><h3>${chapter.title}</h3>${levelList(levels, level.name, this.#course)}</div>`;
    return html`${this.#lesson instanceof Questions ? outline : nothing}${storageProblem(this.#progress, () => this.#draw())}
      <div class="level-nav" role="group" aria-label=${words.levels}>
        ${neighbour(-1, words.previous)}
        <button type="button" class="plain" aria-haspopup="dialog" @click=${() => this.#store.send({ kind: 'learn', page: '' })}>${place}</button>
        ${neighbour(1, words.skip)}
      </div>`;
  }
}
