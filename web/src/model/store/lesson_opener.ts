// Opens a lesson of the tour. The tour has no state, so the run before a lesson is made by pressing each earlier step
// where it is first offered. These are ordinary acts, which can be undone, rewound and shared. The engine marks
// them as prepared, so that they don't count as the visitor's.

import type { Engine } from '../../engine/engine';
import { pageLabels } from '../../text/labels/page';
import { FREE_PLAY, FREE_PLAY_CLUSTERS } from '../playback/free_play';
import { type Computation, freeOnFailure, runToEnd } from '../run/computation';
import { Run } from '../run/run';
import type { SliceRunner } from '../run/slices';
import { LESSONS } from '../run/tour_lessons';
import type { Actions } from './actions';
import { type StoreCore, StorePart } from './store_part';
import type { StoryOpener } from './story_opener';

/** A run, and the story lines of the step that is offered at one of its positions. */
interface LessonStart {
  run: Run;
  position: number;
  lines: string;
}

function* pressUpTo(lesson: number, start: LessonStart): Computation {
  const { run } = start;
  for (let lessonsDone = 0; ; yield Math.floor((100 * lessonsDone) / lesson)) {
    const { position, step } = run.playTowardsStep(start.position, lesson);
    start.position = position;
    if (step === null) continue;
    const [lessonOfStep, lines] = step;
    start.lines = lines;
    if (lessonOfStep >= lesson) return;
    lessonsDone = lessonOfStep - 1;
    start.position = run.adopt(runToEnd(run.tryAct(position, lines))).position;
  }
}

function* startOf(lesson: number, engine: Engine): Computation<LessonStart> {
  const run = new Run(engine, FREE_PLAY);
  const start = { run, position: run.timeline.begin.position, lines: '' };
  yield* freeOnFailure(run, pressUpTo(lesson, start));
  return start;
}

export class LessonOpener extends StorePart {
  constructor(
    core: StoreCore,
    private readonly sliceRunner: SliceRunner,
    private readonly actions: Actions,
  ) {
    super(...core);
  }

  /** Opens a lesson, and plays its first step. A run that the user has changed stays a branch. */
  open(lesson: number, stories: StoryOpener): void {
    const { engineHost } = this.presenter;
    if (engineHost === null) return;
    // The last lesson has a cluster of its own, and begins with its first picture.
    if (lesson === LESSONS.length) {
      stories.open({ text: FREE_PLAY_CLUSTERS[1] ?? FREE_PLAY, isFreePlay: true, origin: { lesson } });
      return;
    }
    this.sliceRunner.stop();
    const computation = startOf(lesson, engineHost.engine);
    const onDone = (start: LessonStart) => this.#play(lesson, start);
    const onStopped = () => this.player.resume();
    // The clock stops without a pause, so that the run is left as the user has had it.
    if (this.sliceRunner.start({ kind: 'opening', computation, onDone, onStopped }, engineHost)) this.player.suspend();
  }

  #play(lesson: number, { run, position, lines }: LessonStart): void {
    const story = { name: null, title: pageLabels(this.presenter.words).freePlay, summary: '', lesson };
    this.resetState({ ...this.branches.begin(run, story), story });
    const place = this.presenter.placeOf(position);
    this.presenter.replan(place);
    this.presenter.showAt(place);
    this.prefillDraft();
    this.actions.actAndPlay(lines);
    // Like any other opening, this gets an entry in the browser's history.
    this.presenter.set({ hasInteracted: false });
  }
}
