// The figure that a writer is making of the run on screen: the marks that the engine proposes, the range and the
// captions that the writer has chosen, and the story that results. The engine writes every line of it.

import { RECORDING_LIMITS } from '../../../src/engine/reel_positions';
import type { ShownRun } from '../../../src/model/store/state';
import type { Store } from '../../../src/model/store/store';
import type { FigureMark, FigureStory } from '../../../types/explain';
import type { FigureRequest, RecordedFigure } from '../../workers/figure_requests';
import type { FigureEdits } from './edits';
import { withMarkFor } from './former_keys';

/** A proposal has no more captions than this, unless they are all the story's own or it would lose a typed one. */
const PROPOSED_MARKS = 10;
/** In µs. A proposal that would last longer than `max` is cut down to the time around its last fault. */
const PROPOSED_TIME = { max: 120e6, before: 30e6, after: 60e6 };

export type Caption = Record<'headline' | 'text', string>;
export type Mark = Pick<FigureMark, 'position' | 'time' | 'id' | 'key'> & { proposed: Caption };
/** It takes `steps` to play the story. `positions` are those of its ends in the run on screen. */
export type Figure = Required<RecordedFigure> & { story: string; steps: number; positions: [number, number] };
/** Why the chosen marks make no figure. */
export type Obstacle = 'tooManyPartitions' | 'tooManyEvents' | 'notReproduced';
export type AskEngine = <Response>(request: FigureRequest) => Promise<Response>;

export class FigureDraft {
  /** Empty until `make` has read them. */
  marks: readonly Mark[] = [];
  /** The indexes of the first and the last mark of the figure. */
  range = { first: 0, last: 0 };
  /** The story without its captions, and its frames. They stay valid while only the captions' words change. */
  #outline: (FigureStory & { reel?: string }) | null = null;
  #isRangeChosen = false;

  constructor(
    private readonly store: Store,
    private readonly onScreen: ShownRun,
    readonly edits: FigureEdits,
  ) {}

  /** Makes the figure as it is now. A proposed range shrinks until it fits a figure's limits. */
  async make(ask: AskEngine): Promise<Figure | Obstacle> {
    const { position, end, timeline } = this.onScreen;
    if (timeline.partitions.length > RECORDING_LIMITS.partitions) return 'tooManyPartitions';
    if (this.marks.length === 0) this.#start(await ask({ now: position, end: Math.max(position, end.position) }));
    const marks = this.marksInRange.filter((mark) => this.isIncluded(mark));
    this.#outline ??= await ask({ places: marks.flatMap(({ position, time }) => [position, time]) });
    const outline = this.#outline;
    if (outline === null) return 'notReproduced';
    const says = marks.map((mark) => {
      const { headline, text } = this.captionOf(mark);
      return this.store.read(({ engine }) => `${engine.sayLine(this.idOf(mark), headline, text)}\n`);
    });
    const story = outline.parts.map((part, index) => part + (says[index] ?? '')).join('');
    const recorded = await ask<RecordedFigure | null>({ story, needsFrames: !outline.reel });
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

  get marksInRange(): Mark[] {
    return this.marks.slice(this.range.first, this.range.last + 1);
  }

  /** The ends of the range cannot be left out. */
  isAtEnd(mark: Mark): boolean {
    return mark === this.marks[this.range.first] || mark === this.marks[this.range.last];
  }

  isIncluded(mark: Mark): boolean {
    return this.isAtEnd(mark) || !this.edits.of(mark.key).isLeftOut;
  }

  /** The id of its first caption tells the stage that a figure comes from free play. */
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

  /** Moves one end of the range. The other gives way. */
  moveEnd(end: 'first' | 'last', index: number): void {
    const { first, last } = this.range;
    this.range = { first: Math.min(index, first), last: Math.max(index, last), [end]: index };
    this.#outline = null;
    this.#isRangeChosen = true;
    const from = this.marks[this.range.first];
    const to = this.marks[this.range.last];
    if (from && to) this.edits.range = { moment: this.#moment, first: from.key, last: to.key };
  }

  /** A chosen range is kept for as long as the same moment of the same run is shared. */
  get #moment(): string {
    return `${this.onScreen.position} ${this.marks.at(-1)?.key}`;
  }

  #start(found: FigureMark[]): void {
    const { timeline } = this.onScreen;
    const words = this.store.words.withClients(timeline.clients);
    const storyHash = this.store.read(({ engine, story }) => engine.storyHash(story));
    this.marks = found.map(({ headline, text, key, ...mark }) => {
      const written = headline.length === 0 && timeline.captions.find(({ id }) => id === mark.id);
      const narrated = { headline: headline.map(words.say).join(' '), text: text.map(words.say).join(' ') };
      return { ...mark, key: `${storyHash} ${key}`, proposed: written ? words.caption(written) : narrated };
    });
    this.edits.migrate(found.map((mark) => ({ ...mark, key: `${storyHash} ${mark.key}` })));
    const run = {
      endOfAct: (from: number) => (timeline.acts.find((act) => act.position > from) ?? this.onScreen.end).position,
      timeAt: (position: number) => this.store.read((run) => run.timeAt(position)) ?? 0,
    };
    for (const key of this.edits.captionsWithoutMark) this.marks = withMarkFor(key, this.marks, run);
    const stored = this.edits.range;
    const indexOf = (key?: string) => this.marks.findIndex((mark) => mark.key === key);
    const chosen = { first: indexOf(stored?.first), last: indexOf(stored?.last) };
    this.#isRangeChosen = stored?.moment === this.#moment && chosen.first >= 0 && chosen.last >= 0;
    this.range = this.#isRangeChosen ? chosen : proposedRange(this.marks, this.onScreen, this.edits);
  }
}

/**
 * The marks that lead up to the moment on screen, or the whole story if the user has not acted in it. They reach back
 * to the first caption that the writer has typed, perhaps in a release that had fewer marks.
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
  const act = acts.findLast(({ moment, time }) => moment?.kind === 'change' && time >= start) ?? acts.at(-1);
  const centre = times.find((time) => act && time >= act.time) ?? end;
  return {
    first: first + times.findIndex((time) => time >= centre - PROPOSED_TIME.before),
    last: first + times.findLastIndex((time) => time <= centre + PROPOSED_TIME.after),
  };
}
