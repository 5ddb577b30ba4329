// kafka-leader-election. Source: LeaderElectionCommand.

import { quoted } from '../../text/story_line';
import { notes } from '../../text/terminal';
import { succeeded } from '../cluster';
import { type Context, refusal } from '../command';
import { commandFailed, duplicates, JavaException, messageAndTrace, operationFailed } from './java';
import { readJson } from './json_file';
import { partitionName } from './metadata';
import { cannotParse, commonFlags, type KafkaTool, type Options } from './tool';

const TYPES = ['preferred', 'unclean'];
const SELECTORS = ['topic', 'all-topic-partitions', 'path-to-json-file'];

export const leaderElection: KafkaTool = {
  name: 'kafka-leader-election',
  summary: 'elect the preferred replica, or one outside the ISR',
  flags: {
    'election-type': { value: 'TYPE', choices: TYPES, help: 'preferred, or unclean for partitions without a leader' },
    'all-topic-partitions': { help: 'Every partition that needs it' },
    topic: { value: 'TOPIC', help: 'One topic, together with --partition' },
    partition: { value: 'NUMBER', help: 'One partition of that topic' },
    'path-to-json-file': {
      value: 'FILE',
      choices: ['partitions.json'],
      help: 'A list of partitions; a new name opens an editor',
    },
    'admin.config': { value: 'FILE' },
    ...commonFlags,
  },
  report(exception) {
    const isChecked = /IOException|JsonMappingException/.test(exception.className);
    return messageAndTrace(isChecked ? exception.wrappedIn('java.lang.RuntimeException') : exception);
  },
  run(options, context) {
    const type = options.get('election-type');
    if (type === undefined) throw commandFailed('Missing required option(s): election-type');
    if (SELECTORS.filter((name) => options.has(name)).length !== 1)
      throw commandFailed(`One and only one of the following options is required: ${SELECTORS.join(', ')}`);
    if (options.has('topic') && !options.has('partition')) throw commandFailed('Missing required option(s): partition');
    if (!options.has('topic') && options.has('partition'))
      throw commandFailed('Option partition is only allowed if topic is used');
    if (!TYPES.includes(type.toLowerCase())) {
      const message = `Value [${type}] is not one of [[PREFERRED,UNCLEAN]]`;
      throw cannotParse('election-type', type, new JavaException('joptsimple.ValueConversionException', message));
    }
    const names = partitions(options, context).map(quoted);
    const line = [names.length > 1 ? 'elect each' : 'elect', type.toLowerCase(), ...names].join(' ');
    context.stdout(succeeded(context.cluster.request(line)));
  },
};

/** None stands for all. */
function partitions(options: Options, context: Context): string[] {
  if (options.has('topic')) return [`${options.get('topic')}-${options.integer('partition')}`];
  const path = options.get('path-to-json-file');
  if (path === undefined) return [];
  const invalid = 'Replica election data is empty';
  const file = readJson(
    path,
    { list: 'partitions', draft: ({ topic, partition }) => ({ topic, partition }), invalid },
    context,
  );
  const items = file.optional('partitions')?.items();
  if (items === undefined) throw operationFailed('Replica election data is missing "partitions" field');
  if (items.length === 0) throw refusal(notes.emptyFile);
  const names = items.map((item) => partitionName(item.topicPartition()));
  if (duplicates(names).length > 0)
    throw operationFailed(`Replica election data contains duplicate partitions: [${duplicates(names).join(', ')}]`);
  return names;
}
