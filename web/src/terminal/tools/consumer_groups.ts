// kafka-consumer-groups. It ends with status 0 even when it prints an error of the cluster.
// Source: ConsumerGroupCommand, ConsumerGroupCommandOptions.

import { quoted } from '../../text/story_line';
import { notes } from '../../text/terminal';
import type { Cluster } from '../cluster';
import { type Context, joinLines, refusal, splitLines } from '../command';
import { commonFlags, type KafkaTool, type Options } from './tool';

const ACTIONS = ['list', 'describe', 'delete', 'reset-offsets', 'delete-offsets', 'validate-regex'] as const;
const TARGETS = [
  'to-offset',
  'shift-by',
  'to-datetime',
  'by-duration',
  'to-earliest',
  'to-latest',
  'to-current',
  'from-file',
];
const STATES = ['PreparingRebalance', 'CompletingRebalance', 'Stable', 'Dead', 'Empty', 'Assigning', 'Reconciling'];
const TYPES = ['Classic', 'Consumer'];
const NO_EXECUTE =
  'WARN: No action will be performed as the --execute option is missing. In version 5.0, this command will require either --dry-run or --execute to be specified. You should add the --dry-run option explicitly if you are scripting this command and want to keep the current default behavior without prompting.\n';

export const consumerGroups: KafkaTool = {
  name: 'kafka-consumer-groups',
  summary: 'list groups, see their lag, reset their offsets',
  flags: {
    list: { help: 'The names of all groups' },
    describe: { help: 'Saved offsets, lag and owners' },
    'reset-offsets': { help: 'Move the offsets of a group without members' },
    delete: { help: 'Delete a group without members' },
    group: { value: 'GROUP', help: 'May be given several times' },
    'all-groups': { help: 'In place of --group' },
    offsets: { help: 'With --describe: the default' },
    members: { help: 'With --describe: one row for each member' },
    state: {
      value: '[STATES]',
      choices: STATES,
      help: 'With --describe: coordinator and state; with --list: a column or a filter',
    },
    type: { value: '[TYPES]', choices: TYPES, help: 'With --list: the protocol, as a column or a filter' },
    verbose: { help: 'Adds epochs and assignments' },
    topic: { value: 'TOPIC', help: 'What to reset: orders, or orders:0,1' },
    'all-topics': { help: 'In place of --topic' },
    'to-earliest': { help: 'Reset to the start of the log' },
    'to-latest': { help: 'Reset to the high watermark' },
    'to-current': { help: 'Reset to the saved offset' },
    'to-offset': { value: 'OFFSET', help: 'Reset to this offset' },
    'shift-by': { value: 'COUNT', help: 'Reset so many offsets on, or back if negative' },
    'by-duration': { value: 'PT30S', help: 'Reset to the first record that is at most this old' },
    'dry-run': { help: 'Only print the new offsets' },
    execute: { help: 'Save the new offsets' },
    export: { help: 'Print the new offsets as CSV' },
    'to-datetime': { value: 'TIME' },
    'from-file': { value: 'FILE' },
    'delete-offsets': {},
    'validate-regex': { value: 'REGEX' },
    timeout: { value: 'MS' },
    ...commonFlags,
  },
  removed: { 'new-consumer': 'bootstrap-server' },
  report: (exception, whileParsing) =>
    whileParsing ? `Exception in thread "main" ${exception.trace}` : `${exception.message}\n`,
  run(options, context) {
    options.forbid('group', ['all-groups', 'list']);
    options.forbid('topic', ['list', 'describe']);
    const action = options.action(ACTIONS);
    if (action === 'list') context.stdout(list(options, context.cluster));
    else if (action === 'describe') describe(options, context);
    else if (action === 'reset-offsets') reset(options, context);
    else if (action === 'delete') remove(options, context);
    else throw refusal(notes.notModelled(`--${action}`));
  },
};

/** As words of a story line. */
function groupsFor(action: string, options: Options, cluster: Cluster): string[] {
  if (options.has('all-groups'))
    return (cluster.board.groups ?? []).flatMap(({ name, state }) => (state === null ? [] : quoted(name)));
  if (!options.has('group')) options.usageError(`Option [${action}] takes one of these options: [all-groups], [group]`);
  return [...new Set(options.all('group'))].sort().map(quoted);
}

function list(options: Options, cluster: Cluster): string {
  const wanted = (flag: string, what: string, valid: string[]) => {
    const given = options.get(flag);
    if (!given) return valid;
    const invalid = () =>
      options.usageError(`Invalid ${what} list '${given}'. Valid ${flag}s are: ${valid.join(', ')}`);
    return given
      .split(',')
      .map((word) => valid.find((name) => name.toLowerCase() === word.trim().toLowerCase()) ?? invalid());
  };
  const columns = [
    ...(options.has('type') ? [wanted('type', 'types', TYPES)] : []),
    ...(options.has('state') ? [wanted('state', 'state', STATES)] : []),
  ];
  const output = cluster.print(`groups list state=${options.has('state')} type=${options.has('type')}`);
  if (!output.startsWith('GROUP ')) return output;
  const matches = (row: string) =>
    columns.every((values, n) =>
      values.includes(
        row
          .trim()
          .split(/ +/)
          .at(n - columns.length) ?? '',
      ),
    );
  return joinLines(splitLines(output).filter((row, n) => n === 0 || matches(row)));
}

function describe(options: Options, { cluster, stdout, stderr }: Context): void {
  const groups = groupsFor('describe', options, cluster);
  const [show = 'offsets', other] = ['members', 'offsets', 'state'].filter((flag) => options.has(flag));
  if (other !== undefined)
    options.usageError('Option [describe] takes at most one of these options: [members], [offsets], [state]');
  if (options.get('state')) options.usageError('Option [describe] does not take a value for [state]');
  for (const group of groups) {
    const output = cluster.print(`groups describe ${group} show=${show} verbose=${options.has('verbose')}`);
    const notice = /^\n(Warning: )?Consumer group .*\n/.exec(output)?.[0] ?? '';
    stderr(notice);
    stdout(output.slice(notice.length));
  }
}

function remove(options: Options, { cluster, stdout }: Context): void {
  const groups = groupsFor('delete', options, cluster);
  if (options.has('topic'))
    options.usageError('The consumer does not support topic-specific offset deletion from a consumer group.');
  for (const group of groups) stdout(cluster.actAndPrint(`groups delete ${group}`));
}

function reset(options: Options, { cluster, stdout, stderr }: Context): void {
  if (options.has('dry-run') && options.has('execute'))
    options.usageError('Option [reset-offsets] only accepts one of [execute] and [dry-run]');
  if (!options.has('dry-run') && !options.has('execute')) stderr(NO_EXECUTE);
  const groups = groupsFor('reset-offsets', options, cluster);
  const what = [...scopeOf(options), targetOf(options)].join(' ');
  for (const group of groups) {
    const line = `groups reset-offsets ${group} ${what}`;
    const planned = cluster.print(line);
    // A reset that Kafka refuses changes nothing, so it stays out of the story.
    const output =
      options.has('execute') && newOffsets(planned).length > 0 ? cluster.actAndPrint(`${line} execute=true`) : planned;
    const rows = newOffsets(output).map((cells) => cells.slice(options.all('group').length === 1 ? 1 : 0).join(','));
    stdout(options.has('export') && rows.length > 0 ? `${joinLines(rows)}\n` : output);
  }
}

/** Group, topic, partition and offset of each row. */
function newOffsets(output: string): string[][] {
  return [...output.matchAll(/^(.+?) +(\S+) +(\d+) +(\d+) *$/gm)].map((row) => row.slice(1));
}

function scopeOf(options: Options): string[] {
  if (options.has('all-topics') || options.has('from-file')) return [];
  if (!options.has('topic')) options.usageError('One of the reset scopes should be defined: --all-topics, --topic.');
  const names = options.all('topic').flatMap((written) => {
    const [topic = '', numbers] = written.split(':');
    return numbers?.split(',').map((number) => `${topic}-${number}`) ?? topic;
  });
  return [quoted(names.join(','))];
}

function targetOf(options: Options): string {
  const [target, ...others] = TARGETS.filter((flag) => options.has(flag));
  if (target === undefined)
    return options.usageError(
      `Option '[reset-offsets]' requires one of the following scenarios: [[${TARGETS.join('], [')}]]`,
    );
  options.forbid(target, others);
  const value = options.required(target);
  if (target === 'to-datetime' || target === 'from-file') throw refusal(notes.notModelled(`--${target}`));
  if (target === 'by-duration') return `by-duration=${milliseconds(value)}ms`;
  return target === 'shift-by' ? `shift-by=${quoted(value)}` : `to=${quoted(value || target.replace('to-', ''))}`;
}

/** Source: java.time.Duration.parse. */
function milliseconds(text: string): number {
  const parts = /^P(?=T?\d)(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i.exec(text);
  if (parts === null) throw refusal(notes.usage('--by-duration PnDTnHnMnS, such as PT1M30S'));
  return Math.round(
    [86_400, 3_600, 60, 1].reduce((sum, seconds, n) => sum + 1000 * seconds * Number(parts[n + 1] ?? 0), 0),
  );
}
