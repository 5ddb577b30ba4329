// Words of the course, its questions and its challenges.

import { duration } from './quantity';

export const courseWords = {
  title: 'Learn how Kafka keeps a record',
  introduction: 'Watch a story and predict its outcome. Then try it yourself. Every level is open.',
  start: (title: string) => `Start: ${title}`,
  resume: (title: string) => `Continue: ${title}`,
  done: (done: number, all: number) => `${done} of ${all} done`,
  kinds: { story: 'Story', challenge: 'Challenge', search: 'Your settings against the search' },
  predict: 'Watch and predict',
  isDone: 'Done',
  solvedIn: (moves: number) => (moves === 1 ? 'Solved in 1 move' : `Solved in ${moves} moves`),
  predicted: (right: number, all: number) => `${right} of ${all} predicted`,
  place: (chapter: number, level: number, levels: number) => `Chapter ${chapter}, level ${level} of ${levels}`,
  levels: 'Levels',
  previous: 'Previous level',
  skip: 'Skip to the next level',
  unknown: (name: string) => `The course has no level called ${name}.`,
  keptHere: 'Your progress and your solutions are kept in this browser only.',
  notKept: 'An embedded playground stores nothing. Your progress lasts until you leave this page.',
  move: 'Move to another browser',
  link: 'Open this link there. It adds your progress to what that browser has.',
  merged: (count: number) =>
    count === 1
      ? 'The progress in the link was added: 1 more level is done.'
      : `The progress in the link was added: ${count} more levels are done.`,
  badLink: {
    damaged: 'The link with your progress is damaged, perhaps cut short. Nothing was changed. Copy it again, whole.',
    newer: 'The link with your progress comes from a newer Highwater. Nothing was changed.',
  },
  problems: {
    damaged: 'The progress stored in this browser is damaged. It is left as it is, and new progress is not saved.',
    newer:
      'The progress in this browser was stored by a newer Highwater. It is left as it is, and new progress is not saved.',
    refused: 'This browser refuses to store your progress. It lasts until you leave this page.',
  },
  setAside: 'Back it up and start saving again',
} as const;

export const questionWords = {
  title: (number: number, all: number) => (all === 1 ? 'Predict' : `Predict: question ${number} of ${all}`),
  coming: 'The story stops before an outcome and asks what you expect.',
  choose: 'Choose one, or go on without.',
  watch: 'Go on, and the run will show it.',
  right: 'The run shows that you were right.',
  wrong: 'The run went another way.',
  unanswered: 'This is what the run showed.',
  happened: 'What happened:',
  yours: 'Your answer:',
} as const;

export const challengeWords = {
  goal: 'Goal',
  states: { holds: 'Holds now:', open: 'Not yet:', broken: 'Broken:' },
  moves: 'Your moves',
  count: (moves: number) => (moves === 0 ? 'No move yet.' : moves === 1 ? '1 move so far.' : `${moves} moves so far.`),
  solvedIn: (moves: number) => (moves === 1 ? 'Solved in 1 move.' : `Solved in ${moves} moves.`),
  fewest: (moves: number) => `It can be done in ${moves}.`,
  bestKnown: (moves: number) => `The best known is ${moves}.`,
  isFewest: 'A search found no shorter way.',
  shown: 'The goal is reached. A solution that was shown does not count: start over to solve it yourself.',
  failed: 'This try can no longer reach the goal. Undo a move, or start over.',
  time: 'Time',
  standsStill: 'Time stands still until you let it run.',
  nothingHappens: 'Only heartbeats and idle fetches happen in the next minute. Make a move, or wait.',
  atRest: 'The cluster has come to rest, and the goal is not reached. Make a move, or undo one.',
  notNow: 'That move is used up, or not possible now. A broker takes some seconds to shut down or to start.',
  oneStep: 'One step',
  letItRun: 'Let it run',
  pause: 'Stop time',
  wait: 'Wait',
  waitFor: (micros: number) => `Wait ${duration(micros)}`,
  elapsed: (seconds: string) => `at ${seconds} s`,
  test: 'Put it to the test',
  testIsRunning: 'The test is not over yet. Let time run until the verdict appears.',
  hint: 'Give me a hint',
  anotherHint: 'Another hint',
  showSolution: 'Show me a solution',
  showOwn: 'Replay my solution',
  solution: 'A solution',
} as const;
