// Written by `npm run labels` from messages/en/page/copy_link.ftl.

import english from '../../../../messages/en/page/copy_link.ftl?raw';
import { labelFile } from '../label_file';

export const copyLinkWords = labelFile<{
  readonly reproducesPanic: string;
  readonly copy: string;
  readonly copied: string;
  readonly notCopied: string;
}>('copy_link', english, [
]);
