// The run and the moment that the Share dialog exports. They are read once, because playback is paused while it is
// open. While *What if …?* shows two runs side by side (a comparison), pictures and embeds show both.

import { html, nothing } from 'lit/html.js';
import type { Place } from '../../engine/view';
import { atValueOf } from '../../link/address';
import { placeAtTime } from '../../model/playback/schedule';
import type { Run } from '../../model/run/run';
import { withMarkedActs } from '../../model/run/written_acts';
import type { ShownRun } from '../../model/store/state';
import type { Store } from '../../model/store/store';
import { pageLabels } from '../../text/labels/page';
import { shareLabels } from '../../text/labels/share';
import { storyTitle } from '../../text/page';
import { captionAsText } from '../../text/playback';
import type { Subject } from './output';
import { type Camera, positionBefore, RunCamera } from './picture/camera';
import { comparisonCamera, type ShownComparison } from './picture/comparison_camera';
import { captureAnimation, captureStoryboard } from './picture/interval';
import { commonSizes, renderPicture } from './picture/picture';

/** An embed's picture is scaled to a column of text, so its stage is a narrow one. */
const EMBED_WIDTH_PX = 680;
const FRAME_HEIGHT_PX = 640;

export class SharedRun implements Subject {
  readonly isFigure = false;
  readonly title: string;
  /** In µs: the run's bounds, the moment on screen, and the start of the last caption or user's act before that. */
  readonly times: Record<'begin' | 'end' | 'now' | 'captionStart', number>;
  link: string | null = '';
  readonly #place: Place;
  #madeCamera: Camera | null = null;

  constructor(
    readonly store: Store,
    readonly onScreen: ShownRun,
    private readonly comparison: ShownComparison | null,
  ) {
    const { timeline, board, position, time } = onScreen;
    const { story } = store.state;
    const untitled = onScreen.isFreePlay ? pageLabels(store.words).freePlay : shareLabels(store.words).ownStory;
    const isShippedOrCourseLevel = story?.name || story?.level;
    this.title = isShippedOrCourseLevel ? storyTitle(story.title) : untitled;
    const begin = timeline.begin.time;
    const now = Math.floor(time);
    const starts = [...timeline.captions, ...timeline.acts.filter(({ byHand }) => byHand)];
    const earlierStarts = starts.filter((start) => start.position < position && start.time < board.time);
    const captionStart = Math.max(begin, ...earlierStarts.map((start) => start.time));
    this.times = { begin, end: Math.max(timeline.end.time, now), now, captionStart };
    this.#place = comparison ? placeAtTime(comparison.time) : { position, time };
  }

  get #camera(): Camera {
    this.#madeCamera ??= this.store.read((run, state) =>
      this.comparison
        ? comparisonCamera(this.comparison, state, this.title)
        : new RunCamera(run.engine, run.fork(), this.title, state),
    );
    return this.#madeCamera as Camera;
  }

  free(): void {
    if (this.#madeCamera instanceof RunCamera) this.#madeCamera.run.free();
  }

  stills(isWhole: boolean) {
    const camera = this.#camera;
    return isWhole ? captureStoryboard(this.store.words, camera, this.#interval(true)) : [camera.shot(this.#place)];
  }

  animation(speed: number, isWhole: boolean) {
    return captureAnimation(this.store.words, this.#camera, this.#interval(isWhole), speed);
  }

  /** The whole run, or what has led to this moment. A comparison has a time line of its own. */
  #interval(isWhole: boolean) {
    const { time } = this.#place;
    const { begin, captionStart } = this.comparison ? { begin: 0, captionStart: 0 } : this.times;
    // Pictures end where the time bar does, though free play is computed further.
    const end = this.comparison?.compared.end ?? Math.max(this.onScreen.end.time, time);
    if (isWhole || captionStart >= time) return this.#camera.interval(begin, end);
    return { ...this.#camera.interval(captionStart, time), to: this.#place };
  }

  preview(hasMinimalControls: boolean) {
    const controls = hasMinimalControls ? 'minimal' : nothing;
    return this.link && html`<highwater-playground link=${this.link} controls=${controls}></highwater-playground>`;
  }

  embed() {
    const { words, state, storyText } = this.store;
    const { comparison } = this;
    const shots = this.stills(false);
    const picture = renderPicture(words, shots, 'light', commonSizes(shots, EMBED_WIDTH_PX)).svg;
    const userActsText = this.store.read((run) => run.session.userActsText()) ?? '';
    const content = { story: withMarkedActs(storyText ?? '', userActsText), picture, height: FRAME_HEIGHT_PX };
    if (comparison === null) return { ...content, at: atValueOf(this.onScreen), description: this.#describeMoment() };
    // A comparison can last longer than its story, and opens at its own end by default.
    const { compared, time } = comparison;
    const at = time < compared.end ? `${time}us` : null;
    return { ...content, at, whatIf: state.whatIf?.change, description: words.say(compared.report.headline) };
  }

  /** The moment's caption, or else the last event before it. */
  #describeMoment(): string {
    const { caption, position } = this.onScreen;
    if (caption !== null) return captionAsText(this.store.words, caption);
    const lastEvent = this.store.read((run) => run.session.log(position, 1).at(-1));
    return lastEvent ? this.store.words.say(lastEvent.message) : this.title;
  }

  /** Returns the text that `write` makes of the steps between two times (µs), which it gets as positions. */
  exportRange(from: number, to: number, write: (session: Run['session'], first: number, last: number) => string) {
    const text = this.store.read((run) => write(run.session, positionBefore(run, from), run.positionAtTime(to)));
    // Exporting has moved the session. This call moves it back to the position on screen.
    this.store.read((run) => run.outcomeAt(this.onScreen));
    return text ?? '';
  }
}
