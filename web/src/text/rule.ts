// Labels around a rule of Kafka. The rule's text comes from the engine.

export const ruleWords = {
  /** The label of the "§" button after an event. */
  buttonLabel: 'The rule behind this',
  title: 'The rule',
  source: 'In Kafka’s source:',
  switchesHeading: 'Parts that you can switch off under Settings:',
  since: (version: string) => `since ${version}`,
  isOff: 'It is switched off here.',
} as const;
