// General texts of the page: controls, headings, help and empty states.

export const page = {
  name: 'Highwater',
  playground: (story: string) => `Highwater: ${story}`,

  whatItIs: 'A simulated Apache Kafka cluster: play it, step back, produce records of your own, ask why.',
  loading: (acts = 0) =>
    `Loading the engine …${acts === 0 ? '' : acts === 1 ? ' Your action waits for it.' : ` ${acts} actions wait for it.`}`,
  opening: 'Computing the run …',
  stopOpening: 'Stop',
  story: 'Story',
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
  inspector: 'Inspector',
  nextStep: 'Next step',
  next: (what: string) => `Next: ${what}`,
  orNow: (what: string) => `Or at once: ${what}`,
  more: 'More',
  nextStory: 'Next story',
  playOn: 'Play on',
  board: 'The cluster',
  side: 'Explanation and actions',
  whatHappened: 'What happened',
  earlier: (lines: number) => (lines === 1 ? '1 line before' : `${lines} lines before`),
  nothingYet: 'Nothing yet. The story begins here.',
  why: 'Why',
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
  auto: (aim: number | null) => (aim === null ? 'auto' : `auto ${aim}`),
  autoHint: 'the key chooses',
  aim: (key: string, aim: number | null) =>
    key === ''
      ? "Without a key the producer stays with one partition for a batch's worth of bytes."
      : aim === null
        ? ''
        : `Partition ${aim} by the key's murmur2 hash.`,
  more: 'Partition, headers, several at a rate',
  count: 'How many',
  rate: 'Per second',
  rateHint: 'all at once',
  headers: 'Headers',
  headersHint: 'source:order-service,trace:7',
  moreHint: 'A key that ends in a number counts on; {n} in the value is the number of each.',
  acks: 'acks',
  acksHint: {
    '0': 'Waits for nothing, learns nothing.',
    '1': "Waits for the leader's write only.",
    all: 'Waits for every in-sync replica.',
  },
  send: 'Send',
  noTopic: 'This cluster has no topic to produce to.',
} as const;

export const positionWords = {
  who: 'Replica',
  leo: 'LEO',
  leaderKnows: 'leader knows',
  hw: 'HW',
  unknown: 'not yet',
  itself: '–',
} as const;

export interface HelpRow {
  keys: readonly string[];
  does: string;
}

export const helpWords = {
  title: 'Help',
  intro:
    "On the stage each row is a broker with its copy of the log, a box per record. The flag is the high watermark: filled boxes before it are committed, outlined ones after it are not. A box has the colour of its leader epoch. An arrow is a follower asking the leader for an offset. Internals adds a line under each follower's log that says how far the leader knows it to be.",
  conformance: 'How far this is Kafka: compared with a real cluster, story by story',
  everywhere: 'Anywhere in the playground',
  onBoard: 'On the stage and the overview',
  inTimeBar: 'In the time bar',
  terms: 'Terms',
} as const;

export const helpKeys: Record<'everywhere' | 'onBoard' | 'inTimeBar', readonly HelpRow[]> = {
  everywhere: [
    { keys: ['PageDown', '→'], does: 'the next step of the story (on the full page)' },
    { keys: ['PageUp', '←'], does: 'the step before (on the full page)' },
    { keys: [','], does: 'one step back' },
    { keys: ['.'], does: 'one step on' },
    { keys: ['Ctrl Z'], does: 'undo your last action; its run is kept as a branch' },
    { keys: ['Ctrl Shift Z'], does: 'redo' },
    { keys: ['?'], does: 'this help' },
    { keys: ['Esc'], does: 'close what is open, clear the selection' },
  ],
  onBoard: [
    { keys: ['←', '→', '↑', '↓'], does: 'to the thing beside' },
    { keys: ['Home', 'End'], does: 'to the first broker, to the last replica' },
    {
      keys: ['Enter'],
      does: 'what can be done to a broker, a partition or a client; inspects a replica, then goes in among its records',
    },
    {
      keys: ['Shift Enter'],
      does: 'selects a broker beside those that are selected, to act on all of them; so does a shift click',
    },
    { keys: ['Drag'], does: 'a connection aside: the further, the longer its messages take' },
    {
      keys: ['Shift F10'],
      does: 'the menu of anything, like a right click or a long press',
    },
  ],
  inTimeBar: [
    { keys: ['Space'], does: 'play, pause' },
    { keys: ['←', '→'], does: 'one step back or on' },
    { keys: ['Shift ←', 'Shift →'], does: 'to the moment before or after' },
    { keys: ['[', ']'], does: 'slower, faster' },
    { keys: ['\\'], does: 'the run that was on screen last, at the same time; again, and it is this one' },
    { keys: ['Tab', '←', '→', 'Enter'], does: 'on a lane: to the mark or band beside, and to its place in the run' },
    { keys: ['Home', 'End'], does: 'to the start, to the end of what was played' },
  ],
};

export const whyWords = {
  root: 'Root cause',
  stepsBetween: (count: number) => `${count} steps between`,
  branchesMore: (count: number) => `${count} more`,
  severalHold: 'All of these at once:',
};

export const inspectorWords = {
  actions: 'Actions',
  close: 'Clear selection',
  gone: 'This is not on the stage at this moment. Step to a moment when it is.',
  needsEngine: 'The details appear when the engine has loaded.',
};
