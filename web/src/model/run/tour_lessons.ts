// The tour's lessons, which are numbered from 1. The engine says which one a run is in.

import type { ShownRun, State } from '../store/state';

/** In the engine's order. */
export const LESSONS = ['copy', 'lose', 'survive', 'cutOff', 'reject', 'pay', 'isolate', 'spread'] as const;
export type LessonName = (typeof LESSONS)[number];

/** The tab's storage has the numbers of the lessons that the visitor has seen under this key. */
export const SEEN_LESSONS_KEY = 'seen lessons';

/** The tour of a playable embed ends with the part on single records. */
const SHORT_TOUR_LESSONS = 5;

export const lessonsOnOffer = ({ isSelfContained }: State): readonly LessonName[] =>
  isSelfContained ? LESSONS.slice(0, SHORT_TOUR_LESSONS) : LESSONS;

/** Before the first act, that is the lesson of the step on offer. Null off the tour. */
export function currentLesson(state: State & { shownRun: ShownRun }): number | null {
  const { narration, suggestion } = state.shownRun;
  const lesson = narration === null ? suggestion?.step?.lesson : narration.tourLesson;
  return lesson !== undefined && lesson <= lessonsOnOffer(state).length ? lesson : null;
}

/** Zero once the visitor has seen them all. */
export const firstUnseenLesson = ({ seenLessons }: State): number =>
  LESSONS.findIndex((_, index) => !seenLessons.includes(index + 1)) + 1;
