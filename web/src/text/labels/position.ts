// Written by `npm run labels` from messages/en/page/position.ftl.

import english from '../../../../messages/en/page/position.ftl?raw';
import { labelFile } from '../label_file';

export const positionWords = labelFile<{
  readonly title: string;
  readonly replica: string;
  readonly leaderKnows: string;
  readonly notYetKnown: string;
}>('position', english, [
]);
