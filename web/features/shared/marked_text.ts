// Writes the mark that `act_marks.ts` reads.

import { MARK_LINE } from '../../src/model/run/act_marks';

const MARK = '# Played on the stage:';

/** `text` is a whole run, as `Session.text` writes it. Its last lines are those of `userActsText`. */
export function withMarkedActs(text: string, userActsText: string): string {
  // The first line only says when the user began to act.
  const acts = userActsText.split('\n').slice(1).join('\n');
  const start = acts === '' || MARK_LINE.test(text) ? -1 : text.lastIndexOf(`\n${acts}\n`);
  return start < 0 ? text : `${text.slice(0, start)}\n${MARK}${text.slice(start)}`;
}
