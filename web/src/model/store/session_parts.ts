// The parts of the store that compute or change a run in the engine, or open a link or a menu. The first picture needs
// none of them, so this script is downloaded with the engine. Code outside it imports only their types.

import type { EngineHost } from '../../engine/engine';
import * as pastEnd from '../playback/play_past_end';
import { AdviceRunner } from '../run/advice';
import { Run } from '../run/run';
import { SliceRunner } from '../run/slices';
import { suggestionAt } from '../run/suggestion';
import { withEarlierRun } from '../run/tour_recap';
import { Actions } from './actions';
import { LessonOpener } from './lesson_opener';
import { LinkOpener } from './link_opener';
import { openMenu, readMenu } from './menus';
import type { StoreCore } from './store_part';

export { seenLessonsDriver } from './seen_lessons';

export class SessionParts {
  readonly sliceRunner: SliceRunner;
  readonly actions: Actions;
  readonly links: LinkOpener;
  readonly lessons: LessonOpener;
  readonly advice: AdviceRunner;
  readonly openMenu = openMenu;
  readonly pastEnd = pastEnd;
  readonly runFromSaved = Run.fromSaved;

  constructor(core: StoreCore, withPanicRecovery: (work: () => void, host?: EngineHost) => void) {
    const [presenter] = core;
    presenter.readMenu = readMenu;
    presenter.withEarlierRun = (narration) => withEarlierRun(narration, presenter.state.story?.recap);
    presenter.readSuggestion = (run, shownRun) =>
      suggestionAt(run, shownRun, presenter.state.playing !== null, (position) => this.advice.isReady(position, null));
    this.sliceRunner = new SliceRunner(presenter, withPanicRecovery);
    this.actions = new Actions(core, this.sliceRunner);
    this.links = new LinkOpener(core, this.sliceRunner);
    this.lessons = new LessonOpener(core, this.sliceRunner, this.actions);
    this.advice = new AdviceRunner(presenter, withPanicRecovery);
  }
}
