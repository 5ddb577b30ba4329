// The way to the course's pages. This file is in the first download.

import type { PageFeatureOf } from '../../src/panel/page_feature';
import { pageLabels } from '../../src/text/labels/page';

declare module '../../src/model/store/page' {
  interface PageRequests {
    /** '' for the list of levels, or the name of a chapter or a level. */
    learn: string;
  }
}

export const coursePage: PageFeatureOf<'learn'> = {
  name: 'learn',
  button: { label: (words) => pageLabels(words).destinations.learn, place: 1, request: '' },
  destination: 'learn',
  remembered: {
    field: 'coursePage',
    write: (page) => page,
    read: (value) => (typeof value === 'string' ? value : null),
  },
  fromAttributes: (element) => element.getAttribute('learn'),
  keepsComparison: true,
  part: 'course',
  load: async () => (await import('./learn')).Learn,
  // The script also plays lessons: the course's levels, and the user's own stories with a question or a challenge.
  isNeeded: ({ story, shownRun }) => story?.name === null && Boolean(story.level || shownRun?.lesson),
};
