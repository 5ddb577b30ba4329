// The run and the moment that the Share dialog exports. They are read once, because playback is paused while it is
// open. While *What if …?* shows two runs side by side (a comparison), pictures and embeds show both.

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
import { type Camera, positionBefore, RunCamera } from './picture/camera';
import { comparisonCamera, type ShownComparison } from './picture/comparison_camera';
import { commonSizes, renderPicture } from './picture/picture';

/** An embed's picture is scaled to a column of text, so its stage is a narrow one. */
const EMBED_WIDTH_PX = 680;

/**
 * In µs: the run's bounds, the moment on screen, and the start of the last caption or user's act before that moment.
 */
export type RunTimes = Record<'begin' | 'end' | 'now' | 'captionStart', number>;

export class SharedRun {
  readonly title: string;
  /** The times that text exports can cover, and those that pictures can. */
  readonly textTimes: RunTimes;
  readonly pictureTimes: RunTimes;
  /** The position and time on screen, for the camera: the object that captures the moments that a picture shows. */
  readonly place: Place;
  /** The link's URL fragment. It is empty until the dialog has made it, and null if it would be too long. */
  link: string | null = '';
  #camera: Camera | null = null;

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
    this.textTimes = { begin, end: Math.max(timeline.end.time, now), now, captionStart };
    // A comparison has a time line of its own. Otherwise pictures end where the time bar does, though free play is
    // computed further.
    this.pictureTimes = comparison
      ? { begin: 0, end: comparison.compared.end, now: comparison.time, captionStart: 0 }
      : { ...this.textTimes, end: Math.max(onScreen.end.time, now) };
    this.place = comparison ? placeAtTime(comparison.time) : { position, time };
  }

  /**
   * Returns what `work` makes with the run's camera. A picture that exceeds a limit gives an `error` for the user
   * instead.
   */
  withCamera<T>(work: (camera: Camera) => T): { result?: T; error?: string } {
    const { words } = this.store;
    const outcome = this.store.read((run, state) => {
      this.#camera ??= this.comparison
        ? comparisonCamera(this.comparison, state, this.title)
        : new RunCamera(run.engine, run.fork(), this.title, state);
      try {
        return { result: work(this.#camera) };
      } catch (error) {
        if (error instanceof RangeError) return { error: error.message };
        throw error;
      }
    });
    // There is no outcome if the engine has panicked.
    return outcome ?? { error: shareLabels(words).failed };
  }

  get isComparison(): boolean {
    return this.comparison !== null;
  }

  free(): void {
    if (this.#camera instanceof RunCamera) this.#camera.run.free();
  }

  /**
   * What an embed of this moment needs: the story's text, the time to open at, and a picture and description as its
   * fallback.
   */
  embedContent() {
    const { words, state, storyText } = this.store;
    const { comparison } = this;
    const { result: shots } = this.withCamera((camera) => [camera.shot(this.place)]);
    const picture = shots ? renderPicture(words, shots, 'light', commonSizes(shots, EMBED_WIDTH_PX)).svg : '';
    const userActsText = this.store.read((run) => run.session.userActsText()) ?? '';
    const content = { story: withMarkedActs(storyText ?? '', userActsText), picture };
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
