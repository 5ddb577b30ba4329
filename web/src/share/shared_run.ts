// The run and the moment that the Share dialog exports. They are read once, because playback is paused while it is open.

import type { Mark } from '../engine/view';
import type { Run } from '../model/run';
import type { Shown, State } from '../model/state';
import type { Store } from '../model/store';
import { frameWords } from '../text/frame';
import { say } from '../text/messages';
import { storyTitle } from '../text/page';
import { shareWords } from '../text/share';
import { placeOf } from './address';
import { asMermaid, asText } from './exports';
import { makeLink } from './make';
import { type Camera, RunCamera } from './picture/camera';
import { ComparisonCamera } from './picture/comparison_camera';
import { picture, sizesOf } from './picture/picture';

/** px. An embed's picture is scaled to a column of text, so its stage is a narrow one. */
const EMBED_WIDTH = 680;

export class SharedRun {
  readonly #store: Store;
  /** The camera's own copy of the run. */
  #fork: Run | null = null;
  #camera: Camera | null = null;
  readonly #shown: Shown;
  readonly title: string;
  /** Null if it would be too long. */
  readonly link: Promise<string | null>;
  readonly story: string;
  /** Times (µs): the run's bounds, the moment on screen, and (`caption`) the start of the last caption or user's act before it. */
  readonly begin: number;
  readonly end: number;
  readonly now: number;
  readonly caption: number;

  constructor(store: Store, state: State, shown: Shown) {
    const { timeline, board, position } = shown;
    this.#store = store;
    this.#shown = shown;
    const untitled = shown.live ? frameWords.freePlay : shareWords.ownStory;
    this.title = state.story?.name || state.story?.level ? storyTitle(state.story.title) : untitled;
    this.link = makeLink(store);
    this.story = store.storyText ?? '';
    this.begin = timeline.begin.time;
    this.now = Math.floor(shown.time);
    this.end = Math.max(timeline.end.time, this.now);
    const starts = [...timeline.captions, ...timeline.acts.filter(({ byHand }) => byHand)];
    const before = starts.filter((mark) => mark.position < position && mark.time < board.time);
    this.caption = Math.max(this.begin, ...before.map(({ time }) => time));
  }

  get at(): string {
    return placeOf(this.#shown);
  }

  /** The times (µs) that a picture can show, and the place on screen. Two runs side by side have a time line of their own. */
  get pictured(): Pick<SharedRun, 'begin' | 'end' | 'caption' | 'now'> & { place: Mark } {
    const { comparison } = this.#store;
    if (comparison !== null) {
      const { end, time } = comparison;
      return { begin: 0, end, caption: 0, now: time, place: { position: time, time } };
    }
    const { begin, caption, now } = this;
    const { position, time, end } = this.#shown;
    // Free play is computed further than its time bar goes.
    return { begin, end: Math.max(end.time, now), caption, now, place: { position, time } };
  }

  /** Calls `work` with the camera, which is created on first use. Returns null if the engine has panicked. */
  withCamera<T>(work: (camera: Camera) => T): T | null {
    return this.#store.read((run, state) => {
      const { comparison, engine } = this.#store;
      if (comparison !== null) this.#camera ??= new ComparisonCamera(comparison, state, this.title);
      if (this.#camera === null) {
        const { openPartition, overview, idleMessages, diskLayer } = state;
        this.#fork = run.fork();
        this.#camera = new RunCamera(engine, this.#fork, this.title, {
          openPartition,
          overview,
          idleMessages,
          diskLayer,
        });
      }
      return work(this.#camera);
    });
  }

  get embedPicture(): string {
    const shots = this.withCamera((camera) => [camera.shot(this.pictured.place)]);
    return shots === null ? '' : picture(shots, 'light', sizesOf(shots, EMBED_WIDTH)).svg;
  }

  free(): void {
    this.#fork?.free();
  }

  /** A sentence or two on this moment: its caption, else what happened last. */
  get words(): string {
    const { comparison } = this.#store;
    if (comparison !== null) return say(comparison.report.headline);
    const { caption, position } = this.#shown;
    if (caption !== null) return `${caption.headline} ${caption.text}`;
    const last = this.#store.read((run) => run.session.log(position, 1).at(-1));
    return last ? say(last.message) : this.title;
  }

  text(from: number, to: number): string {
    return this.#export(from, to, (run, from, to) => asText(this.title, run.session.exportText(from, to)));
  }

  diagram(from: number, to: number, routine: boolean): string {
    return this.#export(from, to, (run, from, to) =>
      asMermaid(this.title, run.session.exportDiagram(from, to, routine)),
    );
  }

  /** `from` and `to` are times; `write` gets them as positions. */
  #export(from: number, to: number, write: (run: Run, from: number, to: number) => string): string {
    const text = this.#store.read((run) => write(run, positionBefore(run, from), run.positionOf(to)));
    // Exporting has moved the session away from the position on screen.
    this.#store.read((run) => run.outcomeAt(this.#shown));
    return text ?? '';
  }
}

/** The last position before `time`, so that the export includes the events at that time. */
function positionBefore(run: Run, time: number): Mark['position'] {
  const { begin } = run.timeline;
  return time <= begin.time ? begin.position : run.positionOf(time - 1);
}
