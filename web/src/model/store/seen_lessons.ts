// Notes which of the tour's lessons the visitor has seen in this tab, in any run.

import { SEEN_LESSONS_KEY } from '../run/tour_lessons';
import type { TabStorage } from '../saved/tab_storage';
import type { Driver } from './driver';

export function seenLessonsDriver(storage: TabStorage): Driver {
  let lastMoment = '';
  return {
    handle: () => false,
    follow(presenter) {
      const { shownRun, story, seenLessons, currentBranch, map } = presenter.state;
      if (!shownRun?.isFreePlay || shownRun.narration === null || presenter.liveRun === null) return;
      // A lesson's point changes the headline, so the run's past need not be read in every frame.
      const moment = [currentBranch, shownRun.caption?.headline, map === null].join();
      if (moment === lastMoment) return;
      lastMoment = moment;
      // The run of a lesson has the steps of the earlier ones too, but nobody has watched those.
      const isNew = (lesson: number) => lesson >= (story?.lesson ?? 1) && !seenLessons.includes(lesson);
      const added = presenter.liveRun.session.shownLessons(shownRun.position).filter(isNew);
      if (added.length === 0) return;
      presenter.set({ seenLessons: [...seenLessons, ...added] });
      storage.write(SEEN_LESSONS_KEY, presenter.state.seenLessons);
    },
  };
}
