// General texts of the page: controls, headings and empty states.

export const page = {
  name: 'Highwater',
  playground: (story: string) => `Highwater: ${story}`,

  whatItIs: 'A simulated Apache Kafka cluster: play it, step back, produce records of your own, ask why.',
  loading: (acts = 0) =>
    `Loading the engine …${acts === 0 ? '' : acts === 1 ? ' Your action waits for it.' : ` ${acts} actions wait for it.`}`,
  opening: 'Computing the run …',
  stopOpening: 'Stop',
  ownStory: 'A story of this page',
  storyText: 'Story text',
  idleMessages: 'heartbeats and idle fetches',
  diskLayer: 'what is flushed to disk',
  layers: 'Also on the stage',
  help: 'Help',
  share: 'Share',
  cluster: 'Cluster',
  openCluster: 'Actions on the cluster',
  console: 'Console',
  ledger: 'Ledger',
  metrics: 'Metrics',
  tabs: { happened: 'Events', why: 'Why', inspector: 'Inspector', produce: 'Produce' },
  nextStep: 'Next step',
  next: (what: string) => `Next: ${what}`,
  orNow: (what: string) => `Skip to: ${what}`,
  more: 'More',
  nextStory: 'Next story',
  playOn: 'Play on',
  side: 'Explanation and actions',
  whatHappened: 'What happened',
  goToEvent: 'Go to this moment (seconds since the start)',
  nothingYet: 'Nothing yet. The story begins here.',
  whyRefused: 'Why was this refused?',
  nothingToAsk: 'Select a record, a replica or a waiting request to ask about it.',
  askAboutHighWatermark: 'Ask about the high watermark',
  askAlso: 'Other questions',
  positions: 'Positions',
  produce: 'Produce',
  close: 'Close',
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
  auto: 'by key',
  /** Says where a record with this key goes. `aim` is the partition that the key hashes to, if known. */
  aim: (key: string, aim: number | null) =>
    key === ''
      ? "Without a key the producer stays with one partition for a batch's worth of bytes."
      : aim === null
        ? ''
        : `Partition ${aim} by the key's murmur2 hash.`,
  more: 'Many records, size, headers',
  count: 'Number of records',
  rate: 'Per second',
  rateHint: 'all at once',
  size: 'Size of each value',
  sizeHint: 'such as 500KB',
  headers: 'Headers',
  headersHint: 'source:order-service,trace:7',
  moreHint: 'A number at the end of the key is incremented. {n} in the value becomes that number.',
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
  root: 'Root cause',
  stepsBetween: (count: number) => `${count} steps between`,
  branchesMore: (count: number) => `${count} more`,
  severalHold: 'All of these at once:',
};

export const inspectorWords = {
  gone: 'This does not exist at the moment shown. Step to a moment when it does.',
  needsEngine: 'The details appear when the engine has loaded.',
};
