// The way to "Would our settings lose a record?". This file and `address.ts` are in the first download.

import { loadCheckFirst } from '../../src/engine/module_order';
import type { PageFeatureOf } from '../../src/panel/page_feature';
import { pageLabels } from '../../src/text/labels/page';
import { type CheckRequest, checkSettingsIn, withCheckSettings } from './address';

declare module '../../src/model/store/page' {
  interface PageRequests {
    check: CheckRequest;
  }
}

const load = async () => (await import('./find_loss')).CheckPage;

export const checkPage: PageFeatureOf<'check'> = {
  name: 'check',
  button: { label: (words) => pageLabels(words).check, place: 2, request: {} },
  destination: 'docs',
  title: (words) => pageLabels(words).findLoss,
  address: {
    read(address) {
      const settings = checkSettingsIn(address);
      return settings && { settings };
    },
    write: (href, request) => withCheckSettings(href, request && (request.settings ?? {})),
    preload: () => loadCheckFirst(load()),
  },
  levelOf: ({ level }) => level,
  wantsEngine: true,
  part: 'loss',
  load,
};
