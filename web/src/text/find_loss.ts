// Texts of the dialog "Can my settings lose a record?" (`lossWords`), which searches for faults that lose a record, and
// of the course level in which the user's settings must withstand that search (`levelWords`).

import type { FaultKind, InjectedFault, LossCase } from '../engine/plan';
import { joinWithAnd, plural } from './quantity';

const faultNames: Record<FaultKind, string> = {
  isolate: 'Network cut',
  crash: 'Crash',
  'power-loss': 'Power loss',
  'lose-disk': 'Lost disk',
};

const faultSentences: Record<FaultKind, (broker: number) => string> = {
  isolate: (broker) => `Broker ${broker} is cut off`,
  crash: (broker) => `Broker ${broker} crashes`,
  'power-loss': (broker) => `Broker ${broker} loses power`,
  'lose-disk': (broker) => `Broker ${broker} loses its disk`,
};

export const lossWords = {
  title: 'Can my settings lose a record?',
  tabs: { stage: 'The cluster on the stage', paste: 'My own settings' },
  introduction:
    'Highwater tries faults on copies of the cluster, and looks for the fewest that lose an acknowledged record.',
  pasteLabel: 'Broker, topic and producer properties, or the output of Kafka’s tools. The text stays in this browser.',
  openFile: 'Open files',
  acks: 'The producer’s acks',
  asConfigured: 'As configured',
  allowedFaults: 'Faults that may happen',
  kinds: faultNames,
  maxFaults: 'Faults at most',
  search: 'Search',
  stop: 'Stop',
  progress: (faults: number, runs: number) => `Trying ${plural(faults, 'fault')}. Runs so far: ${runs}.`,
  stopped: (runs: number) => `Stopped after ${plural(runs, 'run')}. The search is incomplete, so it has no answer.`,
  failed: (detail: string) => `The search could not be loaded or has failed: ${detail}`,
  lossFound: (count: number) => `An acknowledged record is lost with ${plural(count, 'fault')}.`,
  fault: ({ kind, broker }: InjectedFault) => faultSentences[kind](broker),
  weakestCombination: (count: number) => `Of ${count} combinations of settings, none loses a record with fewer faults.`,
  play: 'Play it',
  storyTitle: 'A lost record',
  notFound: 'No loss was found. That is not a proof.',
  searchedSettings: ({ topic, copies, settings }: LossCase) =>
    `${topic}: ${plural(copies, 'copy', 'copies')}, ${settings.join(', ')}`,
  neverAcknowledged: 'No run got its record acknowledged, so there was nothing to lose.',
  refusesWrites: 'With one broker down, writes are refused.',
  searchSummary: (runs: number, states: number, most: number, allowed: readonly FaultKind[]) =>
    `Tried: ${plural(runs, 'run')} with up to ${plural(most, 'fault')} (${joinWithAnd(allowed.map((kind) => faultNames[kind]))}), which reached ${plural(states, 'different state')}.`,
  method:
    'Each run sends one record. Faults strike the brokers that hold a copy, in any order, before the send or after its acknowledgement. The cluster reacts to each, and brokers come back in any order.',
  notTried:
    'Not tried: faults at other moments, single cut links, faults of clients or separate controllers, and other latencies.',
  assumptions: 'What was assumed',
};

export const levelWords = {
  title: 'Settings that hold',
  tabs: { level: 'Your settings' },
  task: 'Choose settings for three brokers. The search then tries to lose an acknowledged record with up to three faults: any network cuts, and one lost disk. Writes must also go on while any one broker is down.',
  copies: 'Copies',
  startSearch: 'Try to break them',
  refusesWrites: 'Not yet. Nothing was lost, but these settings refuse writes while one broker is down.',
  solved: 'Solved. The search found no loss, and writes go on with one broker down.',
  closingRemark:
    'With two copies in sync at every acknowledgement, one lost disk leaves one that may lead. With crashes as well, three faults break these settings too: try it under Tools, “Can my settings lose a record?”.',
};
