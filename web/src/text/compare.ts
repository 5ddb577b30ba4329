// Texts of the What-if panel, which compares two runs. Their outcomes and first difference are worded by the engine.

export const compareWords = {
  choose: 'What if one thing had been different?',
  about: 'The same acts are played again at the same times, beside the run that you have just seen.',
  now: (setting: string) => `This run: ${setting}`,
  settings: {
    acks: 'What the producer waits for',
    'min.insync.replicas': 'Copies that must be in sync',
    copies: 'Copies of each partition',
    'enable.idempotence': 'Retries are recognised (idempotence)',
    'unclean.leader.election.enable': 'An out-of-sync copy may lead (unclean election)',
  } as Record<string, string>,
  rules: 'Switch off one of Kafka’s rules',
  switchOn: (rule: string) => `Switch on: ${rule}`,
  asItRan: 'As it ran',
  changed: 'With one change',
  change: (setting: string) => `${setting}: choose another change`,
  atTheEnd: 'In the end:',
  notes: 'In the changed run',
  partition: 'Partition on both stages',
  place: 'Place in both runs',
  next: 'Next',
  seconds: (clock: string) => `${clock} s`,
  firstDifference: 'First difference',
  close: 'Close',
} as const;
