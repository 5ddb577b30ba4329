// Written by `npm run labels` from messages/en/page/edit.ftl.

import english from '../../../../messages/en/page/edit.ftl?raw';
import { labelFile } from '../label_file';

export const editWords = labelFile<{
  readonly title: string;
  readonly tabs: Record<'settings' | 'rules' | 'story', string>;
}>('edit', english, [
]);
