// Written by `npm run labels` from messages/en/page/loss.ftl.

import { labelFile, type Value } from '../label_file';
import { functions, text } from '../phrases';

export const lossWords = labelFile('loss', {
  title: "Can my settings lose a record?",
  tabs: {
    stage: "The cluster on the stage",
    paste: "My own settings",
  },
  introduction: "Highwater tries faults on copies of the cluster, and looks for the fewest that lose an acknowledged record.",
  pasteLabel: "Broker, topic and producer properties, or the output of Kafka’s tools. The text stays in this browser.",
  openFile: "Open files",
  acks: "The producer’s acks",
  asConfigured: "As configured",
  allowedFaults: "Faults that may happen",
  kinds: {
    isolate: "Network cut",
    crash: "Crash",
    'power-loss': "Power loss",
    'lose-disk': "Lost disk",
  },
  maxFaults: "Faults at most",
  search: "Search",
  stop: "Stop",
  progress: ($: { faults: Value; runs: Value }) => (($.faults === 1 ? text`Trying ${$.faults} fault. Runs so far: ${$.runs}.` : text`Trying ${$.faults} faults. Runs so far: ${$.runs}.`)),
  stopped: ($: { runs: Value }) => (($.runs === 1 ? text`Stopped after ${$.runs} run. The search is incomplete, so it has no answer.` : text`Stopped after ${$.runs} runs. The search is incomplete, so it has no answer.`)),
  failed: ($: { detail: Value }) => (text`The search could not be loaded or has failed: ${$.detail}`),
  lossFound: ($: { count: Value }) => (($.count === 1 ? text`An acknowledged record is lost with ${$.count} fault.` : text`An acknowledged record is lost with ${$.count} faults.`)),
  weakestCombination: ($: { count: Value }) => (text`Of ${$.count} combinations of settings, none loses a record with fewer faults.`),
  play: "Play it",
  storyTitle: "A lost record",
  notFound: "No loss was found. That is not a proof.",
  searchedSettings: ($: { copies: Value; topic: Value; settings: Value }) => (($.copies === 1 ? text`${$.topic}: ${$.copies} copy, ${$.settings}` : text`${$.topic}: ${$.copies} copies, ${$.settings}`)),
  neverAcknowledged: "No run got its record acknowledged, so there was nothing to lose.",
  refusesWrites: "With one broker down, writes are refused.",
  searchSummary: ($: { runs: Value; most: Value; kinds: readonly (number | string)[]; states: Value }) => (text`Tried: ${($.runs === 1 ? text`${$.runs} run` : text`${$.runs} runs`)} with up to ${($.most === 1 ? text`${$.most} fault` : text`${$.most} faults`)} (${functions.AND($.kinds)}), which reached ${($.states === 1 ? text`${$.states} different state` : text`${$.states} different states`)}.`),
  method: "Each run sends one record. Faults strike the brokers that hold a copy, in any order, before the send or after its acknowledgement. The cluster reacts to each, and brokers come back in any order.",
  notTried: "Not tried: faults at other moments, single cut links, faults of clients or separate controllers, and other latencies.",
  assumptions: "What was assumed",
  faults: ($: { broker: Value }) => ({
    isolate: text`Broker ${$.broker} is cut off`,
    crash: text`Broker ${$.broker} crashes`,
    'power-loss': text`Broker ${$.broker} loses power`,
    'lose-disk': text`Broker ${$.broker} loses its disk`,
  }),
  inconclusive: "Unknown: no loss was found, but the lines above may change that.",
  kafkaVersion: "Version of Kafka",
  producerClient: "The producer’s client",
});
