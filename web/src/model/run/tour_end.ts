// An embed with `controls="play"` stays with its cluster, so its tour ends with the part on single records.

import type { Suggestion } from '../../../types/explain';

const TO_ELSEWHERE: readonly Suggestion['action']['kind'][] = ['cluster', 'stories', 'essay'];

/** Whether a suggestion is a step of a later part, or leads to another cluster or page. A fix is neither. */
export const isPastShortTour = ({ step, action }: Suggestion): boolean =>
  step === undefined ? TO_ELSEWHERE.includes(action.kind) : step.part !== 'records';
