// Texts of the header, the caption, the time bar and the side panel. Free play is the mode in which the user acts
// without a story.

/** The title of index.html, which a translation replaces. */
export const documentTitle = 'Highwater: how Apache Kafka keeps copies of a partition';

export const pageWords = {
  name: 'Highwater',
  playgroundLabel: (story: string) => `Highwater: ${story}`,
  close: 'Close',

  navigation: 'Main navigation',
  freePlay: 'Free play',
  learn: 'Learn',
  stories: 'Stories',
  yourCluster: 'Your cluster',
  share: 'Share',
  tools: 'Tools',
  produce: 'Produce',
  cluster: 'Cluster',
  clusterActions: 'Actions on the cluster',
  settings: 'Settings',
  console: 'Console',
  ledger: 'Ledger',
  whatIf: 'What if …?',
  metrics: 'Metrics',
  findLoss: 'Can my settings lose a record?',
  storyText: 'Story text',
  help: 'Help',
  layers: 'Also on the stage',
  idleMessages: 'heartbeats and idle fetches',
  diskLayer: 'what is flushed to disk',

  /** `acts` counts the user's actions that are queued until the engine has loaded. */
  loadingEngine: (acts = 0) =>
    `Loading the engine …${acts === 0 ? '' : acts === 1 ? ' Your action waits for it.' : ` ${acts} actions wait for it.`}`,
  computingRun: 'Computing the run …',
  stopComputing: 'Stop',
  cannotPlayEmbed: 'This example cannot be played',
  notKafka: 'This is not Kafka any more.',
  rulesOff: (names: readonly string[]) =>
    names.length === 1 ? `The rule ${names[0]} is switched off.` : `Rules switched off: ${names.join(', ')}.`,
  openRules: 'Rules',

  changedStoryTitle: (title: string) => `${title === '' ? 'A story' : title}, changed`,
  /** The headline of a story without a title. */
  untitled: 'A simulated Kafka cluster.',
  nextStep: 'Next step',
  next: (what: string) => `Next: ${what}`,
  skipTo: (what: string) => `Skip to: ${what}`,
  tryThis: (what: string) => `Try: ${what}`,
  nextStory: 'Next story',
  nextLevel: 'Next level',
  playOn: 'Play on',
  /** The button that resumes free play when it has paused at a record that the followers have yet to copy. */
  letItCopy: 'Let it copy',
  changesButton: (count: number) => `What changed (${count})`,
  changesTitle: 'What changed since your action, the most important first',

  showAllBrokers: (count: number) => `Brokers without a copy are left out. Show all ${count}`,
  viewSwitches: { overview: 'All partitions', internals: 'Internals' },
  viewSwitchHints: {
    overview: 'Every replica on every broker, to pick what the stage shows',
    internals: 'What the leader knows of each follower, metadata lag, and every message',
  },
  startOver: 'Start over',
  undo: 'Undo',
  details: 'Details',
  closeDetails: 'Close the details',
  openInFull: 'Open in full',
  sidePanel: 'Explanation and actions',
  tabs: { happened: 'Events', why: 'Why', inspector: 'Inspector', produce: 'Produce' },
} as const;

export const timeWords = {
  timeBar: 'Time',
  start: 'To the start',
  back: 'Back',
  stepBack: 'Step back',
  playBackwards: 'Play backwards',
  play: 'Play',
  pause: 'Pause',
  step: 'Step',
  pace: 'Pace',
  eventPace: 'event pace',
  steadyPace: 'steady pace',
  /**
   * At event pace, playback lingers on each event, and `number` is a speed factor. At steady pace it is model seconds
   * per second.
   */
  paceOption: (kind: 'event' | 'steady', number: number): string =>
    kind === 'event' ? `${timeWords.eventPace} ${number}×` : `${number} s per second`,
  scrubber: 'Place in the run',
  stepNumber: (steps: number) => `step ${steps}`,
  stepOf: (step: number, steps: number) => `${step} of ${steps}`,
  slowMotionNote: 'slowed network in slow motion',
} as const;

/** Restores case and punctuation in a title that the engine derived from a file name. */
export function storyTitle(title: string): string {
  return title
    .replace(/\b(?:isr|elr)\b/gi, (name) => name.toUpperCase())
    .replace('in sync replica', 'in-sync replica')
    .replace('Acks 0 1 and all', 'acks=0, 1 and all')
    .replace(/^Acks (?=\d)/, 'acks=');
}

export const produceWords = {
  heading: (topic: string) => `Produce to ${topic}`,
  topic: 'Topic',
  key: 'Key',
  value: 'Value',
  partition: 'Partition',
  partitionByKey: 'by key',
  /** Says where a record with this key goes. `partition` is the one that the key hashes to, if known. */
  partitionHint(key: string, partition: number | null): string {
    if (key === '') return "Without a key the producer stays with one partition for a batch's worth of bytes.";
    return partition === null ? '' : `Partition ${partition} by the key's murmur2 hash.`;
  },
  moreOptions: 'Many records, size, headers',
  count: 'Number of records',
  rate: 'Per second',
  rateHint: 'all at once',
  size: 'Size of each value',
  sizeHint: 'such as 500KB',
  headers: 'Headers',
  headersHint: 'source:order-service,trace:7',
  numberingHint: 'A number at the end of the key is incremented. {n} in the value becomes that number.',
  acks: 'acks',
  acksHint: {
    '0': 'Does not wait for a response.',
    '1': "Waits for the leader's write only.",
    all: 'Waits for every in-sync replica.',
  },
  send: 'Send',
  noTopic: 'This cluster has no topic to produce to.',
} as const;

/** Texts of the table that lists each replica's offsets. */
export const positionWords = {
  title: 'Positions',
  replica: 'Replica',
  leaderKnows: 'leader knows',
  notYetKnown: 'not yet',
} as const;

export const eventLogWords = {
  title: 'What happened',
  empty: 'Nothing yet. The story begins here.',
  goToEvent: 'Go to this moment (seconds since the start)',
  showRule: 'The rule behind this',
  whyRefused: 'Why was this refused?',
};

export const whyWords = {
  nothingToAsk: 'Select a record, a replica or a waiting request to ask about it.',
  askAboutHighWatermark: 'Ask about the high watermark',
  otherQuestions: 'Other questions',
  rootCause: 'Root cause',
  stepsBetween: (count: number) => `${count} steps between`,
  moreBranches: (count: number) => `${count} more`,
  allCausesApply: 'All of these at once:',
};
