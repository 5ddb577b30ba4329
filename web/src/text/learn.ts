// Texts of the course. A level is a story with questions, in which the learner predicts an outcome, or a challenge, in
// which the learner makes moves to reach a goal. In the last level the search for a lost record tests the learner's
// settings.

import { formatDuration } from './quantity';

export const courseWords = {
  title: 'Learn how Kafka keeps a record',
  introduction: 'Watch a story and predict its outcome. Then try it yourself. Every level is open.',
  start: (title: string) => `Start: ${title}`,
  resume: (title: string) => `Continue: ${title}`,
  doneCount: (done: number, all: number) => `${done} of ${all} done`,
  kinds: { story: 'Story', challenge: 'Challenge', search: 'Your settings against the search' },
  predict: 'Watch and predict',
  isDone: 'Done',
  solvedIn: (moves: number) => (moves === 1 ? 'Solved in 1 move' : `Solved in ${moves} moves`),
  predicted: (right: number, all: number) => `${right} of ${all} predicted`,
  levelNumber: (chapter: number, level: number, levels: number) => `Chapter ${chapter}, level ${level} of ${levels}`,
  levels: 'Levels',
  previous: 'Previous level',
  skip: 'Skip to the next level',
  unknownLevel: (name: string) => `The course has no level called ${name}.`,
  storedLocally: 'Your progress and your solutions are kept in this browser only.',
  notStored: 'An embedded playground stores nothing. Your progress lasts until you leave this page.',
  moveProgress: 'Move to another browser',
  linkLabel: 'Open this link there. It adds your progress to what that browser has.',
  progressAdded: (count: number) =>
    count === 1
      ? 'The progress in the link was added: 1 more level is done.'
      : `The progress in the link was added: ${count} more levels are done.`,
  badLink: {
    damaged: 'The link with your progress is damaged, perhaps cut short. Nothing was changed. Copy it again, whole.',
    newer: 'The link with your progress comes from a newer Highwater. Nothing was changed.',
  },
  storageProblems: {
    damaged: 'The progress stored in this browser is damaged. It is left as it is, and new progress is not saved.',
    newer:
      'The progress in this browser was stored by a newer Highwater. It is left as it is, and new progress is not saved.',
    refused: 'This browser refuses to store your progress. It lasts until you leave this page.',
  },
  backUp: 'Back it up and start saving again',
} as const;

export const questionWords = {
  predict: 'Predict',
  numbered: (number: number, all: number) => `Predict: question ${number} of ${all}`,
  beforeQuestion: 'The story stops before an outcome and asks what you expect.',
  chooseHint: 'Choose one, or go on without.',
  watchHint: 'Go on, and the run will show it.',
  right: 'The run shows that you were right.',
  wrong: 'The run went another way.',
  unanswered: 'This is what the run showed.',
  rightAnswerPrefix: 'What happened:',
  ownAnswerPrefix: 'Your answer:',
} as const;

export const challengeWords = {
  goal: 'Goal',
  goalStates: { holds: 'Holds now:', open: 'Not yet:', broken: 'Broken:' },
  moves: 'Your moves',
  moveCount: (moves: number) =>
    moves === 0 ? 'No move yet.' : moves === 1 ? '1 move so far.' : `${moves} moves so far.`,
  solvedIn: (moves: number) => (moves === 1 ? 'Solved in 1 move.' : `Solved in ${moves} moves.`),
  /**
   * These three follow `solvedIn`: a search found a shorter solution, a shorter one is merely known, or the learner's
   * is shortest.
   */
  fewest: (moves: number) => `It can be done in ${moves}.`,
  bestKnown: (moves: number) => `The best known is ${moves}.`,
  isFewest: 'A search found no shorter way.',
  solutionWasShown: 'The goal is reached. A solution that was shown does not count: start over to solve it yourself.',
  failed: 'This try can no longer reach the goal. Undo a move, or start over.',
  time: 'Time',
  timeIsPaused: 'Time stands still until you let it run.',
  nothingHappens: 'Only heartbeats and idle fetches happen in the next minute. Make a move, or wait.',
  atRest: 'The cluster has come to rest, and the goal is not reached. Make a move, or undo one.',
  moveUnavailable: 'That move is used up, or not possible now. A broker takes some seconds to shut down or to start.',
  oneStep: 'One step',
  letItRun: 'Let it run',
  pause: 'Stop time',
  wait: 'Wait',
  waitFor: (micros: number) => `Wait ${formatDuration(micros)}`,
  elapsed: (seconds: string) => `at ${seconds} s`,
  startTest: 'Put it to the test',
  testIsRunning: 'The test is not over yet. Let time run until the verdict appears.',
  hint: 'Give me a hint',
  anotherHint: 'Another hint',
  showSolution: 'Show me a solution',
  replayOwnSolution: 'Replay my solution',
  solution: 'A solution',
} as const;
