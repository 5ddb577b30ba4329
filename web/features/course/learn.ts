// The Learn feature. It follows the store, and shows the course's list of levels or a lesson: a story with a challenge
// or with questions. A level is a lesson of the course, which is a separate download. The page's request is '' for the
// list, the name of a chapter or `ROUTE_END` for an end, or that of a level to open.

import { html, nothing, render } from 'lit/html.js';
import type { Chapter, Level } from '../../src/engine/course';
import { fnv1aHash } from '../../src/link/hash';
import type { Driver, Steer } from '../../src/model/store/driver';
import type { Intent } from '../../src/model/store/intent';
import { requestOf } from '../../src/model/store/page';
import type { Store } from '../../src/model/store/store';
import type { LessonStage } from '../../src/model/subjects/moves';
import { isEntity } from '../../src/model/subjects/target';
import { iconButton } from '../../src/panel/controls';
import { isTyping } from '../../src/panel/keys';
import { adoptStyle } from '../../src/render/nodes';
import { courseLabels } from '../../src/text/labels/course';
import { isOnSite, sitePage } from '../../src/text/site_pages';
import { withTranslatedTitles } from '../../src/text/translation';
import { CoursePage, PROGRESS_LINK, ROUTE_END } from './course_page';
import { type Exercise, exerciseOf } from './exercise';
import style from './learn.css?inline';
import type { LessonContext, Notes } from './lesson_context';
import { progressOf } from './progress';

/** The storage key of a lesson's notes: the hints shown and the answers given. */
const notesKey = (storyText: string) => `lesson ${fnv1aHash(storyText)}`;

export class Learn implements Driver {
  stage: LessonStage = {};
  readonly #steer: Steer;
  readonly #root: ShadowRoot;
  readonly #store: Store;
  /** The playground is the whole page and owns its URL fragment, rather than being embedded in another page. */
  readonly #isFullPage: boolean;
  readonly #container = Object.assign(document.createElement('div'), { className: 'lesson' });
  readonly #course: CoursePage;
  readonly #lifetime = new AbortController();
  #isCourseRequested = false;
  /** The request that was last acted on. */
  #handledPage: string | null = null;
  /** The text of the story on screen, if it is a lesson. */
  #exerciseText: string | null = null;
  #exercise: Exercise | null = null;
  #linkedDesign: string | undefined;
  /** The `data-news` attribute at the last draw. A change of it scrolls its element into view. */
  #lastNewsKey: string | undefined;

  constructor(root: ShadowRoot, store: Store) {
    this.#root = root;
    this.#store = store;
    this.#isFullPage = root.host.hasAttribute('fragment');
    adoptStyle(root, style);
    this.#course = new CoursePage(root, store, (page) => this.#goTo(page));
    this.#steer = store.drive(this);
    const { signal } = this.#lifetime;
    root.addEventListener('keydown', (event) => this.#answerByKey(event as KeyboardEvent), { signal });
    if (!this.#isFullPage) return;
    addEventListener('keydown', (event) => event.target === document.body && this.#answerByKey(event), { signal });
    addEventListener('hashchange', () => this.#importProgressLink(), { signal });
  }

  open(): void {
    this.update();
  }

  end(): void {
    this.#lifetime.abort();
    this.#startExercise(null);
    this.#course.close();
    this.#container.remove();
  }

  update(): void {
    const { page, story, shownRun } = this.#store.state;
    const coursePage = requestOf(page, 'learn');
    const needsCourse = coursePage !== null || story?.level || shownRun?.lesson === 'design';
    if (!this.#isCourseRequested && needsCourse) void this.#fetchCourse(coursePage);
    if (coursePage !== this.#handledPage && this.#course.chapters.length > 0) this.#showPage(coursePage);
    // Only shipped stories have a name, and they are never lessons.
    const isLesson = story?.name === null && Boolean(story.level || shownRun?.lesson);
    const text = isLesson ? this.#store.read((run) => run.story) : null;
    if (this.#exercise?.hasOpened?.(text)) this.#exerciseText = text;
    if (text !== this.#exerciseText) this.#startExercise(text);
    this.stage = this.#exercise?.update(shownRun) ?? { hidesForecasts: false };
    this.#draw();
  }

  readonly #requestPage = (request: string | null) => this.#store.send({ kind: 'page', name: 'learn', request });

  /** A level is opened directly, so that *Back* in the browser returns to the page that it was chosen on. */
  #goTo(page: string | null): void {
    const level = this.#course.levels.find(({ name }) => name === page);
    if (level === undefined) this.#requestPage(page);
    else void this.#openLevel(level);
  }

  async #fetchCourse(page: string | null): Promise<void> {
    this.#isCourseRequested = true;
    const retry = () => {
      this.#isCourseRequested = false;
      this.#requestPage(page);
    };
    const course = await this.#store.download('course', import('../../src/engine/course'), retry);
    if (this.#lifetime.signal.aborted) return;
    if (course === null) return this.#requestPage(null);
    this.#course.chapters = withTranslatedTitles(this.#store.words, course.chapters);
    this.#findLinkedDesign();
    this.update();
  }

  /** The level on screen. A story that was edited is no longer the level that it came from, but a design is. */
  get #level(): Level | undefined {
    const name = this.#store.state.story?.level ?? this.#linkedDesign;
    return this.#course.levels.find(
      (level) => level.name === name && (level.kind === 'design' || level.text === this.#exerciseText),
    );
  }

  /** A link has only the story of a design. This finds the level that it came from. */
  #findLinkedDesign(): void {
    const text = this.#store.state.shownRun?.lesson === 'design' ? this.#exerciseText : null;
    const hashOf = (story: string | null) =>
      story && this.#store.read(({ engine }) => engine.verbOutline(story)?.design?.hash);
    const hash = hashOf(text);
    const poses = (level: Level) => hash && level.kind === 'design' && hashOf(level.text) === hash;
    this.#linkedDesign = this.#course.levels.find(poses)?.name;
  }

  /**
   * Opens a level, the end of a chapter, or the list, which reports an unknown name. This runs during a redraw, so
   * intents wait for a microtask.
   */
  #showPage(page: string | null): void {
    this.#handledPage = page;
    const level = this.#course.levels.find(({ name }) => name === page);
    const ended = page === ROUTE_END ? ROUTE_END : this.#course.chapters.find(({ name }) => name === page);
    if (page === null) this.#course.close();
    else if (level !== undefined)
      queueMicrotask(() => {
        this.#requestPage(null);
        void this.#openLevel(level);
      });
    else if (ended !== undefined) this.#course.open(ended);
    else {
      this.#course.open(undefined, page === '' ? '' : courseLabels(this.#store.words).unknownLevel({ name: page }));
      this.#handledPage = '';
      this.#importProgressLink();
      queueMicrotask(() => this.#requestPage(''));
    }
  }

  /**
   * Imports the progress in the URL, and removes it so that it is not shared by accident. Opening the list calls this
   * again.
   */
  #importProgressLink(): void {
    const fragment = location.hash;
    if (!this.#isFullPage || !fragment.startsWith(PROGRESS_LINK)) return;
    if (this.#handledPage === null) this.#requestPage('');
    else {
      history.replaceState(history.state, '', location.pathname + location.search);
      void this.#course.importProgress(fragment);
    }
  }

  async #openLevel({ name, title, text }: Level): Promise<void> {
    if (text === null) return this.#openSearchLevel(name);
    // A level that is opened again asks its questions again.
    this.#store.storage.write(notesKey(text), null);
    this.#startExercise(null);
    this.#store.send({ kind: 'own-story', text, title, level: name });
    this.#root.querySelector('.playground')?.scrollTo(0, 0);
  }

  /** One level has no story: the learner chooses settings, and the search for a lost record tests them. */
  #openSearchLevel(level: string): void {
    this.#store.send({ kind: 'page', name: 'check', request: { level } });
  }

  #chapterOf(levelName: string | undefined): Chapter | undefined {
    return this.#course.chapters.find(({ levels }) => levels.some(({ name }) => name === levelName));
  }

  /** Opens the next or the previous level, the end of the route or the chapter after its last one, or else the list. */
  #openNeighbour(step: 1 | -1, from = this.#level?.name): void {
    const course = this.#course;
    const level = course.levels.find(({ name }) => name === from);
    const chapter = this.#chapterOf(from);
    if (level === undefined || chapter === undefined) return void this.#requestPage('');
    const order = course.orderAt(level);
    const levels = order === 'route' ? course.route : course.levels;
    const path = order === 'route' ? { name: ROUTE_END, levels } : chapter;
    const isAtEnd = step === 1 && path.levels.at(-1) === level;
    course.follow(order, isAtEnd ? path.name : (levels[levels.indexOf(level) + step]?.name ?? ''));
  }

  #startExercise(text: string | null): void {
    this.#exercise?.stop?.();
    this.#exerciseText = text;
    this.#exercise = null;
    this.#findLinkedDesign();
    if (text === null) return;
    const store = this.#store;
    const { progress } = this.#course;
    const context: LessonContext = {
      store,
      steer: this.#steer,
      notes: { hints: 0, answers: {}, ...(store.storage.read(notesKey(text)) as Notes | null) },
      saveNotes: (change) => {
        store.storage.write(notesKey(text), Object.assign(context.notes, change));
        this.#draw();
      },
      redraw: this.#draw,
      progress: () => {
        const level = this.#level;
        return level ? progressOf(progress.all, level.name) : null;
      },
      formerNames: () => this.#level?.formerNames ?? {},
      recordProgress: (change) => this.#level && progress.record(this.#level.name, change),
      goalQuestions: () => this.#level?.why ?? null,
      dispatch: (name, detail) =>
        this.#root.host.dispatchEvent(
          new CustomEvent(name, { detail: { level: this.#level?.name ?? null, ...detail } }),
        ),
      openNextLevel: () => this.#openNeighbour(1),
    };
    this.#exercise = exerciseOf(context, text);
  }

  handle(intent: Intent): boolean {
    if (intent.kind === 'level-solved')
      this.#course.progress.record(intent.level, { done: true, solutions: [{ text: intent.solution, moves: 0 }] });
    else if (intent.kind === 'level-finished') this.#openNeighbour(1, intent.level);
    const { shownRun, story, whatIf } = this.#store.state;
    const asksForCourse = intent.kind === 'page' && intent.name === 'learn' && intent.request !== null;
    // An earlier download may have failed, so let `update` try again.
    if (asksForCourse && this.#course.chapters.length === 0) this.#isCourseRequested = false;
    // A clicker does not move the run while a page of the course covers it.
    if (this.#handledPage !== null && (intent.kind === 'next' || intent.kind === 'back')) return true;
    // While a comparison covers the lesson, these move its two runs.
    if (whatIf !== null && (intent.kind === 'next' || intent.kind === 'play')) return false;
    const isHandled = () => this.#exercise?.intercept?.(intent) ?? false;
    if (this.#exercise?.kind === 'challenge') return this.#selectInsteadOfMenu(intent) || isHandled();
    if (isHandled()) return true;
    const isAtStoryEnd = shownRun?.nextAction === 'story';
    const isLevelOver = intent.kind === 'next' && isAtStoryEnd && story?.level !== undefined;
    if (isLevelOver) this.#openNeighbour(1);
    return isLevelOver;
  }

  /** A challenge has no menus, because they offer more than its moves. What was pressed is selected instead. */
  #selectInsteadOfMenu(intent: Intent): boolean {
    if (intent.kind !== 'menu' || intent.target === null) return false;
    if (isEntity(intent.target)) this.#store.send({ kind: 'select', entity: intent.target });
    return true;
  }

  /** The keys 1 to 9 answer a question, unless a dialog or a comparison of two runs (`whatIf`) covers it. */
  #answerByKey(event: KeyboardEvent): void {
    const { key, target, ctrlKey, altKey, metaKey } = event;
    const isAnswerKey = /^[1-9]$/.test(key) && !(ctrlKey || altKey || metaKey) && !isTyping(target);
    if (!isAnswerKey || this.#root.querySelector(':modal, .course, [data-page]') || this.#store.state.whatIf !== null)
      return;
    if (this.#exercise?.answer?.(Number(key) - 1)) event.preventDefault();
  }

  readonly #draw = (): void => {
    const exercise = this.#exercise;
    const container = this.#container;
    const { shownRun, whatIf, page } = this.#store.state;
    if (exercise === null || shownRun === null || whatIf !== null || page?.route.address) {
      container.remove();
      return;
    }
    if (!container.isConnected) this.#root.querySelector('.playground > .main')?.before(container);
    container.dataset.kind = exercise.kind;
    render(exercise.view(shownRun, this.#levelNavigation()), container);
    // On a phone a new question, outcome or verdict (marked `data-news`) may be out of view. An embed never scrolls its
    // page.
    const news = container.querySelector<HTMLElement>('[data-news]');
    if (news && news.dataset.news !== this.#lastNewsKey && this.#isFullPage) {
      news.closest('.turn')?.scrollIntoView({ block: 'nearest' });
      news.scrollIntoView({ block: 'nearest' });
    }
    this.#lastNewsKey = news?.dataset.news;
  };

  #levelNavigation(): unknown {
    const labels = courseLabels(this.#store.words);
    const level = this.#level;
    const course = this.#course;
    const chapter = level && this.#chapterOf(level.name);
    if (!level || !chapter) return nothing;
    const order = course.orderAt(level);
    const { title, levels } = order === 'route' ? { title: labels.route, levels: course.route } : chapter;
    const place = { level: levels.indexOf(level) + 1, levels: levels.length };
    const label =
      order === 'route'
        ? labels.routeLevelNumber(place)
        : labels.levelNumber({ ...place, chapter: course.chapters.indexOf(chapter) + 1 });
    // The outline fills the side column until the story has a question to show.
    const outline = html`<div class="outline"><h3>${title}</h3>${course.levelList(levels, order)}</div>`;
    const essayAddress = sitePage(this.#store.words, `learn/#after-${level.name}`);
    const hasEssay = level.endsEssayChapter && isOnSite(this.#root.host);
    return html`${this.#exercise?.kind === 'questions' ? outline : nothing}${course.storageNote(this.#draw)}
      ${hasEssay ? html`<a class="essay-link" href=${essayAddress}>${labels.backToEssay}</a>` : nothing}
      <div class="level-nav" role="group" aria-label=${labels.levels}>
        ${iconButton('stepBack', labels.previous, () => this.#openNeighbour(-1))}
        <button type="button" class="plain level-number"
          @click=${() => this.#requestPage('')}>${label}</button>
        ${iconButton('step', labels.skip, () => this.#openNeighbour(1))}
      </div>`;
  }
}
