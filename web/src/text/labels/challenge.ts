// Written by `npm run labels` from messages/en/page/challenge.ftl.

import { labelFile, type Value } from '../label_file';
import { functions, text } from '../phrases';

export const challengeWords = labelFile('challenge', {
  goal: "Goal",
  goalStates: {
    holds: "Holds now:",
    open: "Not yet:",
    broken: "Broken:",
  },
  moves: "Your moves",
  moveCount: ($: { moves: Value }) => (($.moves === 0 ? "No move yet." : $.moves === 1 ? "1 move so far." : text`${$.moves} moves so far.`)),
  solvedIn: ($: { moves: Value }) => (($.moves === 1 ? "Solved in 1 move." : text`Solved in ${$.moves} moves.`)),
  fewest: ($: { moves: Value }) => (text`It can be done in ${$.moves}.`),
  bestKnown: ($: { moves: Value }) => (text`The best known is ${$.moves}.`),
  isFewest: "A search found no shorter way.",
  solutionWasShown: "The goal is reached. A solution that was shown does not count: start over to solve it yourself.",
  time: "Time",
  timeIsPaused: "Time stands still until you let it run.",
  nothingHappens: "Only heartbeats and idle fetches happen in the next minute. Make a move, or wait.",
  moveUnavailable: "That move is used up, or not possible now. A broker takes some seconds to shut down or to start.",
  oneStep: "One step",
  letItRun: "Let it run",
  pause: "Stop time",
  wait: "Wait",
  waitFor: ($: { micros: number }) => (text`Wait ${functions.DURATION($.micros)}`),
  elapsed: ($: { seconds: Value }) => (text`at ${$.seconds} s`),
  startTest: "Put it to the test",
  hint: "Give me a hint",
  anotherHint: "Another hint",
  showSolution: "Show me a solution",
  replayOwnSolution: "Replay my solution",
  solution: "A solution",
  tryAgain: "Try again",
  solutionIsOutdated: "This challenge has changed, and your stored solution no longer wins it. Your tick stays.",
  outcomes: {
    failed: "This try can no longer reach the goal.",
    rests: "Not yet. Waiting will not change that.",
    unknown: "Not yet. This run is too busy to look far ahead, so more time may still change that.",
  },
  notMet: ($: { goal: Value }) => (text`Not met: “${$.goal}”.`),
  earlier: ($: { seconds: Value }) => (text`At ${$.seconds} s:`),
  nothingSent: "No new record has been sent.",
  leads: ($: { broker: Value; partition: Value }) => (text`Broker ${$.broker} leads ${$.partition}.`),
  nobodyLeads: ($: { partition: Value }) => (text`Nobody leads ${$.partition}.`),
  aboutMove: ($: { move: Value }) => ({
    made: text`Your move “${$.move}” has ruled that out.`,
    unmade: text`You have not made the move “${$.move}”.`,
  }),
  watchSlowly: "Watch it slowly",
  askWhy: "All the causes",
});
