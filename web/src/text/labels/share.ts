// Written by `npm run labels` from messages/en/page/share.ftl.

import english from '../../../../messages/en/page/share.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const shareWords = labelFile<{
  readonly title: string;
  readonly tabs: Record<'link' | 'embed' | 'story' | 'picture' | 'text' | 'diagram', string>;
  readonly introductions: Record<'link' | 'embed' | 'story' | 'picture' | 'text' | 'diagram', string>;
  readonly contentLabels: Record<'link' | 'embed' | 'story' | 'picture' | 'text' | 'diagram', string>;
  readonly copyButtons: Record<'link' | 'embed' | 'story' | 'picture' | 'text' | 'diagram', string>;
  readonly localFileNote: string;
  readonly copied: string;
  readonly notCopied: string;
  readonly preview: string;
  readonly from: string;
  readonly to: string;
  readonly seconds: string;
  readonly wholeRun: string;
  readonly sinceCaption: string;
  readonly includeRoutineTraffic: string;
  readonly playIt: string;
  readonly tooLong: string;
  readonly emptyInterval: string;
  readonly ownStory: string;
  readonly characterCount: (args: { letters: Value }) => string;
}>('share', english, [
  'characterCount',
]);
