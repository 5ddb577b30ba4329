// Written by `npm run labels` from messages/en/page/help.ftl.

import english from '../../../../messages/en/page/help.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const helpWords = labelFile<{
  readonly title: string;
  readonly description: string;
  readonly howToRead: string;
  readonly conformance: string;
  readonly gallery: string;
  readonly globalKeys: string;
  readonly stageKeys: string;
  readonly timeBarKeys: string;
  readonly glossary: string;
  readonly leftOutTitle: string;
  readonly leftOutIntroduction: string;
  readonly showLeftOut: (args: { points: Value }) => string;
  readonly globalEffects: Record<'nextStep' | 'previousStep' | 'back' | 'forward' | 'undo' | 'redo' | 'help' | 'escape', string>;
  readonly stageEffects: Record<'move' | 'ends' | 'open' | 'select' | 'drag' | 'menu', string>;
  readonly timeBarEffects: Record<'play' | 'step' | 'event' | 'pace' | 'switch' | 'marks' | 'ends', string>;
}>('help', english, [
  'showLeftOut',
]);
