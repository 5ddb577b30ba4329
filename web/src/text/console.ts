// The console's labels. What a field of an output means comes from the engine.

import type { Tool } from './tools';

export const consoleWords = {
  tool: 'Tool',
  tools: {
    typed: 'What you typed',
    describe: 'kafka-topics --describe',
    'get-offsets': 'kafka-get-offsets',
    'reassign list': 'kafka-reassign-partitions --list',
    'reassign verify': 'kafka-reassign-partitions --verify',
    'reassign generate': 'kafka-reassign-partitions --generate',
    'groups describe': 'kafka-consumer-groups --describe',
    'kafka-transactions list': 'kafka-transactions list',
    'describe-quorum': 'kafka-metadata-quorum describe',
    producer: 'kafka-console-producer',
    consumer: 'kafka-console-consumer',
    ran: 'What was run so far',
  } satisfies Record<Tool, string>,
  topic: 'Topic',
  everyTopic: 'every topic',
  client: 'Client',
  option: 'Option',
  copy: 'Copy',
  copied: 'Copied.',
  notCopied: 'The browser does not let this page copy. The text is selected: copy it with the keyboard.',
  hint: 'This output follows the run. Select a field to see what it means.',
  hintOf: {
    producer: 'A producer of this run, as if it were the tool. It prints nothing for records that were sent.',
    consumer: 'A consumer of this run, as if it were the tool.',
    ran: 'Each command that administrators gave, by the story or by hand, and what its tool printed.',
  } as Partial<Record<Tool, string>>,
  nothing: {
    describe: 'Nothing is printed: no partition or topic is meant.',
    'get-offsets': 'Nothing is printed: no partition has such an offset.',
    producer: 'Nothing is printed: no record has failed, none was sent again.',
    consumer: 'Nothing is printed: no record was read yet.',
    ran: 'Nobody has run a command yet. Type one below, or use a menu: elect a leader, move a partition, create a topic.',
  } as Partial<Record<Tool, string>>,
  nothingAtAll: 'Nothing is printed.',
  waiting: 'waits for its answer …',
  leftOut: (lines: number) => (lines === 1 ? 'One earlier line is left out.' : `${lines} earlier lines are left out.`),
  output: 'Output',
  close: 'Close the console',
} as const;

/** An option's name on Kafka's command line. */
export function optionName(tool: Tool, option: string): string {
  if (tool === 'describe-quorum') return `--${option || 'status'}`;
  if (tool === 'groups describe') return `--${option.replace('show=', '') || 'offsets'}`;
  if (option === '')
    return { describe: 'all partitions', 'get-offsets': '--time latest', consumer: 'values' }[tool as string] ?? '';
  if (tool === 'consumer')
    return option.replaceAll('print.', '').replaceAll('=true', '').split(' ').join(', ').concat(', value');
  const [name, value] = option.split('=');
  return name === 'time' ? `--time ${value}` : name === 'only' ? `--${value}` : `--${name}`;
}
