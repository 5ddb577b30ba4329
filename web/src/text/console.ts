// Labels of the console, which shows the output of Kafka's tools. The engine supplies the explanations of output
// fields.

/**
 * The names of the console's views. A key is the story command that prints the view's output, except for `typed`, where
 * the user types commands, and `ran`, which lists the administrative requests of the run.
 */
export const toolNames = {
  describe: 'Topics',
  'get-offsets': 'Offsets',
  'groups describe': 'Groups',
  typed: 'Terminal',
  'describe-quorum': 'Quorum',
  'kafka-transactions list': 'Transactions',
  consumer: 'Console consumer',
  producer: 'Console producer',
  'reassign list': 'Running reassignments',
  'reassign verify': 'Verify the reassignment',
  'reassign generate': 'Propose a reassignment',
  ran: 'Admin commands so far',
} as const;

export type Tool = keyof typeof toolNames;

/** For each tool, the labels of its options, by their text in a story line. The empty key is the default: no option. */
export const toolOptions: Partial<Record<Tool, Readonly<Record<string, string>>>> = {
  describe: {
    '': 'all partitions',
    'only=under-replicated-partitions': 'under-replicated',
    'only=unavailable-partitions': 'without a leader',
    'only=under-min-isr-partitions': 'under min ISR',
    'only=at-min-isr-partitions': 'at min ISR',
    'only=topics-with-overrides': 'topics with overrides',
    'exclude-internal=true': 'no internal topics',
  },
  'get-offsets': {
    '': 'latest',
    'time=earliest': 'earliest',
    'time=max-timestamp': 'max-timestamp',
    'time=earliest-local': 'earliest-local',
    'time=latest-tiered': 'latest-tiered',
  },
  'groups describe': { '': 'offsets', 'show=members': 'members', 'show=state': 'state' },
  'describe-quorum': { '': 'status', replication: 'replication' },
  consumer: {
    '': 'values',
    'print.key=true': 'keys and values',
    'print.partition=true print.offset=true print.key=true': 'with offsets',
    'print.timestamp=true print.partition=true print.offset=true print.epoch=true print.headers=true print.key=true':
      'all fields',
  },
};

export const consoleWords = {
  tool: 'Tool',
  otherTool: 'Other tools',
  moreTools: 'More …',
  topic: 'Topic',
  everyTopic: 'all topics',
  client: 'Client',
  option: 'Option',
  copy: 'Copy',
  copied: 'Copied.',
  notCopied: 'The browser does not let this page copy. The text is selected: copy it with the keyboard.',
  hint: 'This output is live. Select a field to see what it means.',
  hintByTool: {
    producer: 'What kafka-console-producer would print for this producer: only retries and failures.',
    consumer: 'What kafka-console-consumer would print for this consumer.',
    ran: 'Every administrative command of this run, with its output.',
  } as Partial<Record<Tool, string>>,
  noOutputByTool: {
    describe: 'No output: no partition or topic matches.',
    'get-offsets': 'No output: no partition has such an offset.',
    producer: 'No output: no record has failed or been retried.',
    consumer: 'No output: no record has been read yet.',
    ran: 'Nobody has run a command yet. Type one below, or use a menu: elect a leader, move a partition, create a topic.',
  } as Partial<Record<Tool, string>>,
  noOutput: 'No output.',
  waiting: 'waiting for the response …',
  omittedLines: (lines: number) =>
    lines === 1 ? 'One earlier line is omitted.' : `${lines} earlier lines are omitted.`,
  output: 'Output',
  close: 'Close the console',
} as const;
