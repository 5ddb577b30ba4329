// Notices about a line of a figure, a link or saved work that no longer holds.

import type { FailedLine } from '../../types/view';
import { pageLabels } from './labels/page';
import type { ProblemText } from './problem';
import type { Words } from './words';

/** The line before which a run ends, and the first one whose result has changed, after which it plays on. */
export type BrokenLines = { failed: FailedLine | null; changed: FailedLine | null };

export function brokenLineNotice(words: Words, { failed, changed }: BrokenLines): ProblemText | null {
  if (failed !== null) return { ...pageLabels(words).failedLine(failed), recovery: null };
  return changed && { ...pageLabels(words).changedLine(changed), recovery: null, isNotice: true };
}
