// Written by `npm run labels` from messages/en/page/compare.ftl.

import { labelFile, selects, type Value } from '../label_file';
import { functions, text } from '../phrases';

export const compareWords = labelFile('compare', {
  heading: "What if one thing had been different?",
  introduction: "The same acts are played again at the same times, beside the run that you have just seen.",
  currentSetting: ($: { setting: Value }) => (text`This run: ${$.setting}`),
  settings: {
    acks: "What the producer waits for",
    'min-insync-replicas': "Copies that must be in sync",
    copies: "Copies of each partition",
    'enable-idempotence': "Retries are recognised (idempotence)",
    'unclean-leader-election-enable': "An out-of-sync copy may lead (unclean election)",
    client: "The producer’s client library",
    kafka: "The version of Kafka",
  },
  switchOffRule: "Switch off one of Kafka’s rules",
  switchOn: "Switch it on",
  originalRun: "As it ran",
  changedRun: "With one change",
  chooseOtherChange: ($: { setting: Value }) => (text`${$.setting}: choose another change`),
  outcomePrefix: "In the end:",
  notesHeading: "In the changed run",
  partitionSelector: "Partition on both stages",
  timeSlider: "Place in both runs",
  next: "Next",
  seconds: ($: { clock: Value }) => (text`${$.clock} s`),
  firstDifference: "First difference",
  switchOff: "Switch it off",
  figures: "Figures",
  ruleLabel: ($: { state: Value }) => ((selects($.state, 'on') ? "with the rule" : selects($.state, 'off') ? "without the rule" : "partly without the rule")),
  theRule: ($: { statement: Value }) => (text`The rule: ${$.statement}`),
  momentHeading: "What if it had happened at another moment?",
  actAt: ($: { act: Value; time: number }) => (text`${$.act}, at ${functions.CLOCK($.time)} s`),
  momentIntroduction: "Drag the moment. It counts from the act before, and later acts keep their distance.",
  otherChange: "Another change",
  computing: "Playing every moment …",
  runCount: ($: { runs: Value }) => (text`From ${$.runs} runs of the model.`),
  tooManyMoments: "This act has too many moments to try, or its runs are too long. The limit is 2,000 short runs. Choose an act that closely follows another.",
  cannotMove: ($: { reason: Value }) => (text`This act cannot be moved: ${$.reason}`),
});
