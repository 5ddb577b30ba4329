// Written by `npm run labels` from messages/en/page/picture_tab.ftl.

import english from '../../../../messages/en/page/picture_tab.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const pictureTabWords = labelFile<{
  readonly extent: string;
  readonly moment: string;
  readonly interval: string;
  readonly dark: string;
  readonly speed: string;
  readonly gifDuration: (args: { seconds: Value; most: Value }) => string;
  readonly intervalReversed: string;
  readonly download: (args: { format: Value }) => string;
  readonly downloadGif: string;
  readonly loading: string;
  readonly encoding: string;
  readonly stop: string;
  readonly stopped: string;
  readonly saved: (args: { name: Value; kilobytes: Value }) => string;
  readonly encoderNotLoaded: string;
  readonly failed: string;
}>('picture_tab', english, [
  'gifDuration',
  'download',
  'saved',
]);
