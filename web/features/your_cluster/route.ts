// The way to "Your cluster". This file is in the first download.

import type { PageFeatureOf } from '../../src/panel/page_feature';
import { pageLabels } from '../../src/text/labels/page';

declare module '../../src/model/store/page' {
  interface PageRequests {
    /** `true` opens the page without a paste. */
    yourCluster: PastedContent | true;
  }
}

export const clusterPage: PageFeatureOf<'yourCluster'> = {
  name: 'yourCluster',
  button: { label: (words) => pageLabels(words).yourCluster, place: 3, request: true },
  destination: 'docs',
  // The site's `?cluster` sets this field too. The paste itself stays out of the history.
  remembered: { field: 'clusterOpen', write: () => true, read: (value) => (value ? true : null) },
  hasMadeStory: (title, words) => title === pageLabels(words).yourCluster,
  takesPastes: true,
  part: 'cluster',
  load: async () => (await import('./page')).ClusterPage,
};
