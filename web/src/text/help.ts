// The keys that the Help dialog lists.

import { panelsLabels } from './labels/panels';
import type { Words } from './words';

export type KeyHelp = { keys: readonly string[]; effect: string };

export function keyHelp(words: Words): Record<'global' | 'stage' | 'timeBar', readonly KeyHelp[]> {
  const { globalEffects: global, stageEffects: stage, timeBarEffects: timeBar } = panelsLabels(words);
  return {
    global: [
      { keys: ['PageDown', '→'], effect: global.nextStep },
      { keys: ['PageUp', '←'], effect: global.previousStep },
      { keys: [','], effect: global.back },
      { keys: ['.'], effect: global.forward },
      { keys: ['Ctrl Z'], effect: global.undo },
      { keys: ['Ctrl Shift Z'], effect: global.redo },
      { keys: ['?'], effect: global.help },
      { keys: ['Esc'], effect: global.escape },
    ],
    stage: [
      { keys: ['←', '→', '↑', '↓'], effect: stage.move },
      { keys: ['Home', 'End'], effect: stage.ends },
      { keys: ['Enter'], effect: stage.open },
      { keys: ['Shift Enter'], effect: stage.select },
      { keys: ['Drag'], effect: stage.drag },
      { keys: ['Shift F10'], effect: stage.menu },
    ],
    timeBar: [
      { keys: ['Space'], effect: timeBar.play },
      { keys: ['←', '→'], effect: timeBar.step },
      { keys: ['Shift ←', 'Shift →'], effect: timeBar.event },
      { keys: ['[', ']'], effect: timeBar.pace },
      { keys: ['\\'], effect: timeBar.switch },
      { keys: ['Tab', '←', '→', 'Enter'], effect: timeBar.marks },
      { keys: ['Home', 'End'], effect: timeBar.ends },
    ],
  };
}
