// The figure that a writer is making of the run on screen: the marks that the engine proposes, the range and the
// captions that the writer has chosen, and the story that results. The engine writes every line of it.

import { isStoryError } from '../../../engine/engine';
import type { FigureMark, FigureStory } from '../../../engine/explain';
import { figurePositions } from '../../../engine/figure_positions';
import { RECORDING_LIMITS } from '../../../engine/reel_positions';
import type { Run } from '../../../model/run/run';
import type { ShownRun } from '../../../model/store/state';
import type { Store } from '../../../model/store/store';
import type { FigureEdits, MarkEdit } from './edits';

/** A proposal has no more captions than this, unless they are all the story's own. */
const PROPOSED_MARKS = 10;

export type Caption = Record<'headline' | 'text', string>;

export type Mark = Pick<FigureMark, 'position' | 'time' | 'id' | 'key'> & { proposed: Caption };

/** Why the chosen marks make no figure. */
export type Obstacle = 'tooManyPartitions' | 'tooManyEvents' | 'notReproduced';

export class FigureDraft {
  readonly marks: readonly Mark[];
  /** The indexes of the first and the last mark of the figure. */
  range = { first: 0, last: 0 };
  #outline: FigureStory | Obstacle = 'notReproduced';
  /** A chosen range is kept for as long as the same moment of the same run is shared. */
  readonly #moment: string;

  constructor(
    private readonly store: Store,
    private readonly onScreen: ShownRun,
    private readonly edits: FigureEdits,
  ) {
    const { position, timeline } = onScreen;
    this.marks = store.read((run) => readMarks(store, run, onScreen)) ?? [];
    this.#moment = `${position} ${this.marks.at(-1)?.key}`;
    const indexOf = (key?: string) => this.marks.findIndex((mark) => mark.key === key);
    const chosen = { first: indexOf(edits.range?.first), last: indexOf(edits.range?.last) };
    const hasActed = timeline.acts.some((act) => act.byHand && act.position <= position);
    const last = hasActed ? this.marks.findLastIndex((mark) => mark.position <= position) : -1;
    if (edits.range?.moment === this.#moment && chosen.first >= 0 && chosen.last >= 0) this.#write(chosen);
    else if (last >= 0) this.#propose(last, PROPOSED_MARKS);
    else this.#propose(this.marks.length - 1, timeline.captions.length > 1 ? this.marks.length : PROPOSED_MARKS);
  }

  get marksInRange(): Mark[] {
    return this.marks.slice(this.range.first, this.range.last + 1);
  }

  get obstacle(): Obstacle | null {
    return typeof this.#outline === 'string' ? this.#outline : null;
  }

  /** How many steps it takes to play the story. */
  get steps(): number {
    return typeof this.#outline === 'string' ? 0 : this.#outline.steps;
  }

  /** Empty if there is an obstacle. */
  get story(): string {
    const outline = this.#outline;
    return typeof outline === 'string' ? '' : (this.store.read((run) => this.#textOf(run, outline)) ?? '');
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

  /** A part that is undefined goes back to the proposal. */
  editCaption(mark: Mark, change: Omit<MarkEdit, 'isLeftOut'>): void {
    this.edits.change(mark.key, change);
  }

  include(mark: Mark, isIncluded: boolean): void {
    this.edits.change(mark.key, { isLeftOut: !isIncluded });
    this.#write(this.range);
  }

  /** Moves one end of the range. The other gives way. */
  moveEnd(end: 'first' | 'last', index: number): void {
    const { first, last } = this.range;
    this.#write(
      end === 'first' ? { first: index, last: Math.max(index, last) } : { first: Math.min(index, first), last: index },
    );
    const from = this.marks[this.range.first];
    const to = this.marks[this.range.last];
    if (from && to) this.edits.range = { moment: this.#moment, first: from.key, last: to.key };
  }

  /** Takes fewer and fewer marks, until they fit a figure's limits. */
  #propose(last: number, count: number): void {
    this.#write({ first: Math.max(0, last + 1 - count), last });
    const taken = this.marksInRange.length;
    if (this.obstacle === 'tooManyEvents' && taken > 1) this.#propose(last, Math.ceil(taken / 2));
  }

  #write(range: FigureDraft['range']): void {
    this.range = range;
    const places = Float64Array.from(this.#includedMarks().flatMap(({ position, time }) => [position, time]));
    const write = (run: Run) => {
      const outline = run.session.figureStory(places);
      return outline && (obstacleOf(run, this.#textOf(run, outline)) ?? outline);
    };
    this.#outline = this.store.read(write) ?? 'notReproduced';
  }

  #includedMarks(): Mark[] {
    return this.marksInRange.filter((mark) => this.isIncluded(mark));
  }

  #textOf({ engine }: Run, { parts }: FigureStory): string {
    const says = this.#includedMarks().map((mark) => {
      const { headline, text } = this.captionOf(mark);
      return `${engine.sayLine(this.idOf(mark), headline, text)}\n`;
    });
    return parts.map((part, index) => part + (says[index] ?? '')).join('');
  }
}

function readMarks(store: Store, { engine, session, story }: Run, { position, end, timeline }: ShownRun): Mark[] {
  const words = store.words.withClients(timeline.clients);
  const storyHash = engine.storyHash(story);
  return session.figureMarks(position, Math.max(position, end.position)).map(({ headline, text, key, ...mark }) => {
    const written = headline.length === 0 && timeline.captions.find(({ id }) => id === mark.id);
    const narrated = { headline: headline.map(words.say).join(' '), text: text.map(words.say).join(' ') };
    return { ...mark, key: `${storyHash} ${key}`, proposed: written ? words.caption(written) : narrated };
  });
}

/** Applies the element's own limits to a story. */
function obstacleOf({ engine }: Run, story: string): Obstacle | null {
  let session: Run['session'];
  try {
    session = engine.open(story);
  } catch (error) {
    if (isStoryError(error)) return 'notReproduced';
    throw error;
  }
  const timeline = session.timeline(0);
  let obstacle: Obstacle | null = null;
  try {
    figurePositions(session, timeline);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    obstacle = timeline.partitions.length > RECORDING_LIMITS.partitions ? 'tooManyPartitions' : 'tooManyEvents';
  }
  session.free();
  return obstacle;
}
