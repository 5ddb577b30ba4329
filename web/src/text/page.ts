// General texts of the page: controls, headings, help and empty states.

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
  orNow: (what: string) => `Or at once: ${what}`,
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
  aim: (key: string, aim: number | null) =>
    key === ''
      ? "Without a key the producer stays with one partition for a batch's worth of bytes."
      : aim === null
        ? ''
        : `Partition ${aim} by the key's murmur2 hash.`,
  more: 'Many records, headers',
  count: 'Number of records',
  rate: 'Per second',
  rateHint: 'all at once',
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
  conformance: 'How the model compares with a real Kafka cluster',
  everywhere: 'Keys that work anywhere',
  onBoard: 'Keys on the stage and the overview',
  inTimeBar: 'Keys in the time bar',
  terms: 'Glossary',
} as const;

export const helpKeys: Record<'everywhere' | 'onBoard' | 'inTimeBar', readonly HelpRow[]> = {
  everywhere: [
    { keys: ['PageDown', '→'], does: 'the next step of the story (on the full page)' },
    { keys: ['PageUp', '←'], does: 'the step before (on the full page)' },
    { keys: [','], does: 'one step back' },
    { keys: ['.'], does: 'one step forward' },
    { keys: ['Ctrl Z'], does: 'undo your last action; its run is kept as a branch' },
    { keys: ['Ctrl Shift Z'], does: 'redo' },
    { keys: ['?'], does: 'this help' },
    { keys: ['Esc'], does: 'close what is open, clear the selection' },
  ],
  onBoard: [
    { keys: ['←', '→', '↑', '↓'], does: 'move to the next item' },
    { keys: ['Home', 'End'], does: 'move to the first broker or the last replica' },
    {
      keys: ['Enter'],
      does: 'open the menu of a broker, partition or client; on a replica, inspect it and then move among its records',
    },
    {
      keys: ['Shift Enter'],
      does: 'add a broker to the selection, like Shift and a click',
    },
    { keys: ['Drag'], does: 'a connection aside: the further, the longer its messages take' },
    {
      keys: ['Shift F10'],
      does: 'open the menu of any item, like a right click or a long press',
    },
  ],
  inTimeBar: [
    { keys: ['Space'], does: 'play, pause' },
    { keys: ['←', '→'], does: 'one step back or forward' },
    { keys: ['Shift ←', 'Shift →'], does: 'the previous or next event' },
    { keys: ['[', ']'], does: 'slower, faster' },
    { keys: ['\\'], does: 'switch between this run and the last one shown' },
    { keys: ['Tab', '←', '→', 'Enter'], does: 'on a lane: move between marks, and go to one' },
    { keys: ['Home', 'End'], does: 'go to the start or the end' },
  ],
};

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
