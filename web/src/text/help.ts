// Texts of the Help dialog.

export interface HelpRow {
  keys: readonly string[];
  does: string;
}

export const helpWords = {
  title: 'Help',
  intro:
    "On the stage each row is a broker with its copy of the log, a box per record. The flag is the high watermark: filled boxes before it are committed, outlined ones after it are not. A box has the colour of its leader epoch. An arrow is a follower asking the leader for an offset. Internals adds a line under each follower's log that says how far the leader knows it to be.",
  conformance: 'How the model compares with a real Kafka cluster',
  globalKeys: 'Keys that work anywhere',
  stageKeys: 'Keys on the stage and the overview',
  timeBarKeys: 'Keys in the time bar',
  glossary: 'Glossary',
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
    { keys: ['Drag'], does: 'a connection sideways to add latency: the further, the more' },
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
