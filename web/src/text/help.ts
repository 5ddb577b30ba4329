// Texts of the Help dialog. The overview is the grid of all partitions, and a lane is one row of the expanded time
// line.

export type KeyHelp = { keys: readonly string[]; effect: string };

export const helpWords = {
  title: 'Help',
  description: 'A simulated Apache Kafka cluster: play it, step back, produce records of your own, ask why.',
  howToRead:
    "On the stage each row is a broker with its copy of the log, a box per record. The flag is the high watermark: filled boxes before it are committed, outlined ones after it are not. A box has the colour of its leader epoch. An arrow is a follower asking the leader for an offset. Internals adds a line under each follower's log that says how far the leader knows it to be.",
  conformance: 'How the model compares with a real Kafka cluster',
  gallery: 'Every story, with the code to embed it',
  globalKeys: 'Keys that work anywhere',
  stageKeys: 'Keys on the stage and the overview',
  timeBarKeys: 'Keys in the time bar',
  glossary: 'Glossary',
  leftOutTitle: 'What this model leaves out',
  leftOutIntroduction:
    'Everything here is Kafka 4.3, except for what follows. Each point says what you will therefore not see.',
  showLeftOut: (points: number) => `Show all ${points} points`,
} as const;

export const keyHelp: Record<'global' | 'stage' | 'timeBar', readonly KeyHelp[]> = {
  global: [
    { keys: ['PageDown', '→'], effect: 'the next step of the story (on the full page)' },
    { keys: ['PageUp', '←'], effect: 'the step before (on the full page)' },
    { keys: [','], effect: 'one step back' },
    { keys: ['.'], effect: 'one step forward' },
    { keys: ['Ctrl Z'], effect: 'undo your last action; its run is kept as a branch' },
    { keys: ['Ctrl Shift Z'], effect: 'redo' },
    { keys: ['?'], effect: 'this help' },
    { keys: ['Esc'], effect: 'close what is open, clear the selection' },
  ],
  stage: [
    { keys: ['←', '→', '↑', '↓'], effect: 'move to the next item' },
    { keys: ['Home', 'End'], effect: 'move to the first broker or the last replica' },
    {
      keys: ['Enter'],
      effect:
        'open the menu of a broker, partition or client; on a replica, inspect it and then move among its records',
    },
    {
      keys: ['Shift Enter'],
      effect: 'add a broker to the selection, like Shift and a click',
    },
    { keys: ['Drag'], effect: 'a connection sideways to add latency: the further, the more' },
    {
      keys: ['Shift F10'],
      effect: 'open the menu of any item, like a right click or a long press',
    },
  ],
  timeBar: [
    { keys: ['Space'], effect: 'play, pause' },
    { keys: ['←', '→'], effect: 'one step back or forward' },
    { keys: ['Shift ←', 'Shift →'], effect: 'the previous or next event' },
    { keys: ['[', ']'], effect: 'slower, faster' },
    { keys: ['\\'], effect: 'switch between this run and the last one shown' },
    { keys: ['Tab', '←', '→', 'Enter'], effect: 'on a lane: move between marks, and go to one' },
    { keys: ['Home', 'End'], effect: 'go to the start or the end' },
  ],
};
