// Words of the frame around the stage.

export const frameWords = {
  ways: 'Ways in',
  freePlay: 'Free play',
  stories: 'Stories',
  yourCluster: 'Your cluster',
  untitled: 'A simulated Kafka cluster.',
  tools: 'Tools',
  settings: 'Settings',
  details: 'Details',
  closeDetails: 'Close the details',
  pictures: { stage: 'Stage', board: 'Board' },
  pictureHints: { stage: 'A few partitions, large', board: 'All partitions, with every position' },
  startOver: 'Start over',
  undo: 'Undo',
  back: 'Back',
  slowed: 'slowed network in slow motion',
  stepOf: (step: number, steps: number) => `${step} of ${steps}`,
  tryThis: (what: string) => `Try: ${what}`,
  settled: 'The cluster has come to rest. Play shows its routine going on.',
  nextTimer: 'Next in its routine:',
} as const;
