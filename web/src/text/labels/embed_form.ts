// Written by `npm run labels` from messages/en/page/embed_form.ftl.

import english from '../../../../messages/en/page/embed_form.ftl?raw';
import { labelFile } from '../label_file';

export const embedFormWords = labelFile<{
  readonly format: string;
  readonly formats: Record<'html' | 'mdx' | 'markdown' | 'iframe', string>;
  readonly folder: string;
  readonly copyFiles: string;
  readonly otherOrigin: string;
  readonly onlyLocal: string;
  readonly minimalControls: string;
  readonly withScript: string;
}>('embed_form', english, [
]);
