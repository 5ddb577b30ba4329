// Written by `npm run labels` from messages/en/page/event_log.ftl.

import english from '../../../../messages/en/page/event_log.ftl?raw';
import { labelFile } from '../label_file';

export const eventLogWords = labelFile<{
  readonly title: string;
  readonly empty: string;
  readonly goToEvent: string;
  readonly showRule: string;
  readonly whyRefused: string;
}>('event_log', english, [
]);
