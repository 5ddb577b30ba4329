// General texts of the page: controls, headings and empty states.

export const pageWords = {
  name: 'Highwater',
  playgroundLabel: (story: string) => `Highwater: ${story}`,

  description: 'A simulated Apache Kafka cluster: play it, step back, produce records of your own, ask why.',
  loadingEngine: (acts = 0) =>
    `Loading the engine …${acts === 0 ? '' : acts === 1 ? ' Your action waits for it.' : ` ${acts} actions wait for it.`}`,
  computingRun: 'Computing the run …',
  stopComputing: 'Stop',
  ownStory: 'A story of this page',
  storyText: 'Story text',
  idleMessages: 'heartbeats and idle fetches',
  diskLayer: 'what is flushed to disk',
  layers: 'Also on the stage',
  help: 'Help',
  share: 'Share',
  cluster: 'Cluster',
  clusterActions: 'Actions on the cluster',
  console: 'Console',
  ledger: 'Ledger',
  metrics: 'Metrics',
  tabs: { happened: 'Events', why: 'Why', inspector: 'Inspector', produce: 'Produce' },
  nextStep: 'Next step',
  next: (what: string) => `Next: ${what}`,
  skipTo: (what: string) => `Skip to: ${what}`,
  nextStory: 'Next story',
  playOn: 'Play on',
  sidePanel: 'Explanation and actions',
  whatHappened: 'What happened',
  goToEvent: 'Go to this moment (seconds since the start)',
  noEventsYet: 'Nothing yet. The story begins here.',
  whyRefused: 'Why was this refused?',
  nothingToAsk: 'Select a record, a replica or a waiting request to ask about it.',
  askAboutHighWatermark: 'Ask about the high watermark',
  otherQuestions: 'Other questions',
  positions: 'Positions',
  produce: 'Produce',
  close: 'Close',
  navigation: 'Main navigation',
  freePlay: 'Free play',
  learn: 'Learn',
  nextLevel: 'Next level',
  stories: 'Stories',
  yourCluster: 'Your cluster',
  untitled: 'A simulated Kafka cluster.',
  tools: 'Tools',
  settings: 'Settings',
  findLoss: 'Can my settings lose a record?',
  details: 'Details',
  closeDetails: 'Close the details',
  viewSwitches: { overview: 'All partitions', internals: 'Internals' },
  viewSwitchHints: {
    overview: 'Every replica on every broker, to pick what the stage shows',
    internals: 'What the leader knows of each follower, metadata lag, and every message',
  },
  showAllBrokers: (count: number) => `Brokers without a copy are left out. Show all ${count}`,
  startOver: 'Start over',
  undo: 'Undo',
  whatIf: 'What if …?',
  back: 'Back',
  slowMotionNote: 'slowed network in slow motion',
  stepOf: (step: number, steps: number) => `${step} of ${steps}`,
  tryThis: (what: string) => `Try: ${what}`,
  /** The button that resumes free play after it has paused by itself. */
  letItCopy: 'Let it copy',
  changesButton: (count: number) => `What changed (${count})`,
  changesTitle: 'What changed since your action, the most important first',
  clusterAtRest: 'The cluster has come to rest. Play shows its heartbeats and idle fetches.',
  nextTimer: 'Next timer:',
} as const;

export const timeWords = {
  group: 'Time',
  start: 'To the start',
  stepBack: 'Step back',
  playBackwards: 'Play backwards',
  play: 'Play',
  pause: 'Pause',
  step: 'Step',
  pace: 'Pace',
  eventPace: 'event pace',
  scrubber: 'Place in the run',
  steadyPace: 'steady pace',
  stepNumber: (steps: number) => `step ${steps}`,
} as const;

/** Restores case and punctuation in a title that the engine derived from a file name. */
export function storyTitle(title: string): string {
  return title
    .replace(/\b(?:isr|elr)\b/gi, (name) => name.toUpperCase())
    .replace('in sync replica', 'in-sync replica')
    .replace('Acks 0 1 and all', 'acks=0, 1 and all')
    .replace(/^Acks (?=\d)/, 'acks=');
}

export function paceName(kind: 'event' | 'steady', number: number): string {
  return kind === 'event' ? `${timeWords.eventPace} ${number}×` : `${number} s per second`;
}

export const produceWords = {
  heading: (topic: string) => `Produce to ${topic}`,
  topic: 'Topic',
  key: 'Key',
  value: 'Value',
  partition: 'Partition',
  partitionByKey: 'by key',
  /** Says where a record with this key goes. `aim` is the partition that the key hashes to, if known. */
  partitionHint: (key: string, aim: number | null) =>
    key === ''
      ? "Without a key the producer stays with one partition for a batch's worth of bytes."
      : aim === null
        ? ''
        : `Partition ${aim} by the key's murmur2 hash.`,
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

/** The table of each replica's offsets. */
export const positionWords = {
  who: 'Replica',
  roles: { leader: 'leader', follower: 'follower', offline: 'offline' } as Readonly<Record<string, string>>,
  leo: 'LEO',
  leaderKnows: 'leader knows',
  hw: 'HW',
  unknown: 'not yet',
  itself: '–',
} as const;

export const whyWords = {
  rootCause: 'Root cause',
  stepsBetween: (count: number) => `${count} steps between`,
  moreBranches: (count: number) => `${count} more`,
  allCausesApply: 'All of these at once:',
};

export const inspectorWords = {
  doesNotExist: 'This does not exist at the moment shown. Step to a moment when it does.',
  needsEngine: 'The details appear when the engine has loaded.',
};
