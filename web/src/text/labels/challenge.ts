// Written by `npm run labels` from messages/en/page/challenge.ftl.

import english from '../../../../messages/en/page/challenge.ftl?raw';
import { labelFile, type Value } from '../label_file';

export const challengeWords = labelFile<{
  readonly goal: string;
  readonly goalStates: Record<'holds' | 'open' | 'broken', string>;
  readonly moves: string;
  readonly moveCount: (args: { moves: Value }) => string;
  readonly solvedIn: (args: { moves: Value }) => string;
  readonly fewest: (args: { moves: Value }) => string;
  readonly bestKnown: (args: { moves: Value }) => string;
  readonly isFewest: string;
  readonly solutionWasShown: string;
  readonly failed: string;
  readonly time: string;
  readonly timeIsPaused: string;
  readonly nothingHappens: string;
  readonly atRest: string;
  readonly moveUnavailable: string;
  readonly oneStep: string;
  readonly letItRun: string;
  readonly pause: string;
  readonly wait: string;
  readonly waitFor: (args: { micros: number }) => string;
  readonly elapsed: (args: { seconds: Value }) => string;
  readonly startTest: string;
  readonly testIsRunning: string;
  readonly hint: string;
  readonly anotherHint: string;
  readonly showSolution: string;
  readonly replayOwnSolution: string;
  readonly solution: string;
}>('challenge', english, [
  'moveCount',
  'solvedIn',
  'fewest',
  'bestKnown',
  'waitFor',
  'elapsed',
]);
