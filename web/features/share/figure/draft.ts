// The draft of a figure, which a writer makes in *Share* from the run on screen. A figure is a short story with
// captions that can be embedded in a page.
//
// The engine finds the run's *marks*: the moments that could get a caption. The writer chooses a range of them, leaves
// some out, and rewords their captions. `FigureEdits` stores those choices. To make the figure, a worker writes an
// *outline*, which is a story without captions that plays through the chosen marks. The draft inserts a `say` line for
// each mark, and the worker records the resulting story.

import { RECORDING_LIMITS } from '../../../src/engine/reel_positions';
import type { ShownRun } from '../../../src/model/store/state';
import type { Store } from '../../../src/model/store/store';
import type { FigureMark, FigureStory } from '../../../types/explain';
import type { AskWorker, RecordedFigure } from '../../workers/figure_requests';
import type { FigureEdits } from './edits';
import { withMarkFor } from './former_keys';

/** The proposed range has at most this many marks, unless they are the story's own captions or the writer's. */
const PROPOSED_MARKS = 10;
/** In µs. A proposed range that would last longer than `max` is cut down to the time around its last fault. */
const PROPOSED_TIME = { max: 120e6, before: 30e6, after: 60e6 };

export type Caption = Record<'headline' | 'text', string>;
/** `key` identifies the mark in the stored edits, and `proposed` is its caption until the writer changes that. */
export type Mark = Pick<FigureMark, 'position' | 'time' | 'id' | 'key'> & { proposed: Caption };

export type Figure = Required<RecordedFigure> & {
  story: string;
  /** The number of simulation steps that a reader's browser has to compute to play the story. */
  steps: number;
  /** The positions of the figure's first and last mark in the run on screen. */
  positions: [number, number];
};

/** Why the chosen marks make no figure. */
export type Obstacle = 'tooManyPartitions' | 'tooManyEvents' | 'notReproduced';

export class FigureDraft {
  /** All marks of the run, in order. The list is empty until `make` has asked for them. */
  marks: readonly Mark[] = [];
  /** The indexes in `marks` of the figure's first and last mark. */
  range = { first: 0, last: 0 };
  /** The outline, and in `reel` its recorded frames. Both stay valid while only the captions' words change. */
  #outline: (FigureStory & { reel?: string }) | null = null;
  /** Whether the writer has chosen the range. Otherwise it is our proposal, which `make` may shorten. */
  #isRangeChosen = false;

  constructor(
    private readonly store: Store,
    private readonly onScreen: ShownRun,
    readonly edits: FigureEdits,
  ) {}

  /** Makes the figure from the current choices. A proposed range is halved until it fits a figure's limits. */
  async make(ask: AskWorker): Promise<Figure | Obstacle> {
    const { position, end, timeline } = this.onScreen;
    if (timeline.partitions.length > RECORDING_LIMITS.partitions) return 'tooManyPartitions';
    if (this.marks.length === 0) {
      this.#setMarks(await ask({ kind: 'find-marks', now: position, end: Math.max(position, end.position) }));
      this.#restoreOrProposeRange();
    }

    const marks = this.marksInRange.filter((mark) => this.isIncluded(mark));
    const places = marks.flatMap(({ position, time }) => [position, time]);
    this.#outline ??= await ask({ kind: 'write-outline', places });
    const outline = this.#outline;
    if (outline === null) return 'notReproduced';

    const story = this.#withCaptions(outline, marks);
    const recorded = await ask({ kind: 'record', story, needsFrames: !outline.reel });
    if (recorded !== null) {
      outline.reel ??= recorded.reel ?? '';
      const positions: Figure['positions'] = [marks[0]?.position ?? 0, marks.at(-1)?.position ?? 0];
      return { ...recorded, reel: outline.reel, story, steps: outline.steps, positions };
    }

    if (this.#isRangeChosen || marks.length === 1) return 'tooManyEvents';
    this.range.first += Math.floor(this.marksInRange.length / 2);
    this.#outline = null;
    return this.make(ask);
  }

  /** The figure's story: each part of the outline, followed by the `say` line of its mark. */
  #withCaptions(outline: FigureStory, marks: readonly Mark[]): string {
    const sayLines = marks.map((mark) => {
      const { headline, text } = this.captionOf(mark);
      return this.store.read(({ engine }) => `${engine.sayLine(this.idOf(mark), headline, text)}\n`);
    });
    return outline.parts.map((part, index) => part + (sayLines[index] ?? '')).join('');
  }

  get marksInRange(): Mark[] {
    return this.marks.slice(this.range.first, this.range.last + 1);
  }

  /** Whether the mark is the first or the last of the range. The writer can't leave those two out. */
  isAtEnd(mark: Mark): boolean {
    return mark === this.marks[this.range.first] || mark === this.marks[this.range.last];
  }

  isIncluded(mark: Mark): boolean {
    return this.isAtEnd(mark) || !this.edits.of(mark.key).isLeftOut;
  }

  /** The id in the mark's `say` line. The stage recognises a figure from free play by the id of its first caption. */
  idOf(mark: Mark): string {
    return this.onScreen.timeline.isFreePlay && mark === this.marks[this.range.first] ? 'free-play' : mark.id;
  }

  captionOf({ key, proposed }: Mark): Caption {
    const { headline = proposed.headline, text = proposed.text } = this.edits.of(key);
    return { headline, text };
  }

  include(mark: Mark, isIncluded: boolean): void {
    this.edits.change(mark.key, { isLeftOut: !isIncluded });
    this.#outline = null;
  }

  /** Moves one end of the range to the mark at `index`. If that passes the other end, both ends move there. */
  moveEnd(end: 'first' | 'last', index: number): void {
    const { first, last } = this.range;
    this.range = { first: Math.min(index, first), last: Math.max(index, last), [end]: index };
    this.#outline = null;
    this.#isRangeChosen = true;
    const from = this.marks[this.range.first];
    const to = this.marks[this.range.last];
    if (from && to) this.edits.range = { moment: this.#moment, first: from.key, last: to.key };
  }

  /** Identifies the run and the position on screen. A stored range applies only while these stay the same. */
  get #moment(): string {
    return `${this.onScreen.position} ${this.marks.at(-1)?.key}`;
  }

  /** Gives each mark its proposed caption, and makes sure that every stored caption has a mark. */
  #setMarks(found: FigureMark[]): void {
    const { timeline } = this.onScreen;
    const words = this.store.words.withClients(timeline.clients);
    const storyHash = this.store.read(({ engine, story }) => engine.storyHash(story));
    this.marks = found.map(({ headline, text, key, ...mark }) => {
      // A mark without a headline is one of the story's own captions.
      const written = headline.length === 0 && timeline.captions.find(({ id }) => id === mark.id);
      const narrated = { headline: headline.map(words.say).join(' '), text: text.map(words.say).join(' ') };
      return { ...mark, key: `${storyHash} ${key}`, proposed: written ? words.caption(written) : narrated };
    });
    // Edits that an earlier release has stored may name marks that now have other keys, or no longer exist.
    this.edits.migrate(found.map((mark) => ({ ...mark, key: `${storyHash} ${mark.key}` })));
    const run = {
      endOfAct: (from: number) => (timeline.acts.find((act) => act.position > from) ?? this.onScreen.end).position,
      timeAt: (position: number) => this.store.read((run) => run.timeAt(position)) ?? 0,
    };
    for (const key of this.edits.captionsWithoutMark) this.marks = withMarkFor(key, this.marks, run);
  }

  #restoreOrProposeRange(): void {
    const stored = this.edits.range;
    const indexOf = (key?: string) => this.marks.findIndex((mark) => mark.key === key);
    const chosen = { first: indexOf(stored?.first), last: indexOf(stored?.last) };
    this.#isRangeChosen = stored?.moment === this.#moment && chosen.first >= 0 && chosen.last >= 0;
    this.range = this.#isRangeChosen ? chosen : proposedRange(this.marks, this.onScreen, this.edits);
  }
}

/**
 * The range that the editor opens with: the marks that lead up to the moment on screen, or the whole story if the user
 * has not acted in it. The range reaches back to the first caption that the writer has typed, so that none is dropped.
 */
function proposedRange(marks: readonly Mark[], { position, timeline }: ShownRun, edits: FigureEdits) {
  const acts = timeline.acts.filter((act) => act.byHand && act.position <= position);
  const current = acts.length > 0 ? marks.findLastIndex((mark) => mark.position <= position) : -1;
  const last = current >= 0 ? current : marks.length - 1;
  if (current < 0 && timeline.captions.length > 1) return { first: 0, last };
  const first = marks.findIndex(({ key }, index) => index > last - PROPOSED_MARKS || edits.isTyped(key));
  const times = marks.slice(first, last + 1).map(({ time }) => time);
  const start = Math.min(...times);
  const end = Math.max(...times);
  if (end - start <= PROPOSED_TIME.max) return { first, last };
  // The range is too long, so centre it on the last fault, or else on the last action of any kind.
  const act = acts.findLast(({ moment, time }) => moment?.kind === 'change' && time >= start) ?? acts.at(-1);
  const centre = times.find((time) => act && time >= act.time) ?? end;
  return {
    first: first + times.findIndex((time) => time >= centre - PROPOSED_TIME.before),
    last: first + times.findLastIndex((time) => time <= centre + PROPOSED_TIME.after),
  };
}
