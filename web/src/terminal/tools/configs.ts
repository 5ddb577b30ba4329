// kafka-configs, for topics and brokers. Source: ConfigCommand.

import { quoted } from '../../text/story_line';
import { notes } from '../../text/terminal';
import { succeeded } from '../cluster';
import { type Context, Failure, refusal } from '../command';
import { readFile } from '../shell/builtins';
import { duplicates, executionException, illegalArgument, isInteger } from './java';
import {
  brokerName,
  isUnmodelledTopicSetting,
  keepModelled,
  parseProperties,
  type Settings,
  storyWords,
} from './settings';
import { commonFlags, controllerFlag, type KafkaTool, type Options } from './tool';

const TYPES = ['topics', 'clients', 'users', 'brokers', 'ips', 'client-metrics', 'groups', 'broker-loggers'];
/** Flags that give an entity's type and name at once. */
const SHORTHAND = /^(topic|client|user|broker|broker-logger|ip|client-metric|group)(?:s|-defaults)?$/;

interface Entity {
  type: 'topics' | 'brokers';
  /** Empty for the default of all brokers; undefined for every entity of the type. */
  name: string | undefined;
}

export const configs: KafkaTool = {
  name: 'kafka-configs',
  summary: 'show and change settings of topics and brokers',
  flags: {
    describe: { help: 'Show the settings that were changed' },
    alter: { help: 'Change settings' },
    'entity-type': { value: 'TYPE', choices: ['topics', 'brokers'], help: 'topics or brokers' },
    'entity-name': { value: 'NAME', help: 'A topic’s name or a broker’s id' },
    'entity-default': { help: 'The default for all brokers' },
    'add-config': { value: 'NAME=VALUE,…', settings: 'topic', help: 'Settings to set' },
    'add-config-file': { value: 'FILE', help: 'Settings to set, from a properties file' },
    'delete-config': { value: 'NAME,…', settings: 'topic', help: 'Settings that go back to their defaults' },
    all: { help: 'Describe unchanged settings too' },
    topic: { value: 'TOPIC', help: 'Short for type topics and this name' },
    broker: { value: 'BROKER', help: 'Short for type brokers and this id' },
    'broker-defaults': { help: 'Short for type brokers and --entity-default' },
    ...Object.fromEntries(
      ['client', 'user', 'ip', 'group', 'client-metrics', 'broker-logger'].map((name) => [name, { value: 'NAME' }]),
    ),
    'client-defaults': {},
    'user-defaults': {},
    'ip-defaults': {},
    ...commonFlags,
    ...controllerFlag,
  },
  report: ({ message }) => `${message}\n`,
  run(options, context) {
    const action = options.action(['describe', 'alter']);
    options.forbid('describe', ['add-config', 'delete-config']);
    const output = { describe, alter }[action](entity(options), options, context);
    // The tool repeats its arguments, and the engine does not know how they were typed.
    context.stdout(succeeded(output.replace(/^Error while executing config command .*\n/m, () => errorHead(options))));
  },
};

function errorHead({ args }: Options): string {
  return `Error while executing config command with args '${args.join(' ')}'\n`;
}

function entity(options: Options): Entity {
  const shorthands = options.names.filter((name) => SHORTHAND.test(name));
  const types = [...options.all('entity-type'), ...shorthands.map((name) => name.replace(SHORTHAND, '$1s'))];
  const invalid = types.find((type) => !TYPES.includes(type));
  const [type] = types;
  if (duplicates(types).length > 0) throw illegalArgument(`Duplicate entity type(s) specified: ${duplicates(types)}`);
  if (invalid !== undefined)
    throw illegalArgument(
      `Invalid entity type ${invalid}, the entity type must be one of ${TYPES.join(', ')} with a --bootstrap-server or --bootstrap-controller argument`,
    );
  if (type === undefined) throw illegalArgument('At least one entity type must be specified');
  if (types.length > 1 && types.toSorted().join() !== 'clients,users')
    throw illegalArgument("Only 'users' and 'clients' entity types may be specified together");
  if (shorthands.length > 0 && options.names.some((name) => name.startsWith('entity-')))
    throw illegalArgument('--entity-{type,name,default} should not be used in conjunction with specific entity flags');
  if (type !== 'topics' && type !== 'brokers') throw refusal(notes.notModelled(`settings of ${type}`));
  const [name, other] = ['entity-name', 'entity-default', ...shorthands].flatMap((flag) => options.all(flag));
  if (type === 'brokers' && name && !isInteger(name))
    throw illegalArgument(`The entity name for brokers must be a valid integer broker id, but it is: ${name}`);
  if (other !== undefined && options.has('alter'))
    throw illegalArgument('An entity name must be specified for every entity type');
  return { type, name };
}

function describe({ type, name }: Entity, options: Options, { cluster, note }: Context): string {
  if (type === 'topics' && name === '')
    throw illegalArgument('--entity-default must not be specified with --describe of topics');
  if (options.has('all')) note(notes.onlyModelledSettings);
  const which = name === undefined ? type : name === '' ? 'broker-defaults' : `${type} ${quoted(name)}`;
  return cluster.print(`describe-configs ${which} all=${options.has('all')}`);
}

function alter({ type, name }: Entity, options: Options, context: Context): string {
  if (type === 'topics' && !name) throw illegalArgument('An entity name must be specified with --alter of topics');
  if (name === undefined)
    throw illegalArgument(
      'An entity-name or default entity must be specified with --alter of users, clients, brokers or ips',
    );
  const given = changes(options, context);
  const settings =
    type === 'topics'
      ? keepModelled(given, (name) => !isUnmodelledTopicSetting(name), context)
      : clusterSettings(given, options, context);
  if (settings.size === 0) throw new Failure('');
  if (type === 'brokers' && name !== '') throw refusal(notes.notModelled(notes.oneBroker));
  const target = type === 'topics' ? `topic ${quoted(name)}` : 'cluster';
  return context.cluster.request(`config ${target} ${storyWords(settings).join(' ')}`);
}

/** As in a story, an empty value deletes a setting. */
function changes(options: Options, context: Context): Settings {
  const [added, path] = [options.get('add-config'), options.get('add-config-file')];
  if (added !== undefined && path !== undefined)
    throw illegalArgument('Only one of --add-config or --add-config-file must be specified');
  if (added === undefined && path === undefined && !options.has('delete-config'))
    throw illegalArgument(
      'At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter',
    );
  const settings = parseProperties(path === undefined ? '' : readFile(path, context));
  // Brackets protect commas and equals signs in a value.
  for (const pair of added?.replace(/,+$/, '').split(/,(?![^[]*\])/) ?? []) {
    const [name = '', value, more] = pair.split(/=(?![^[]*\])/);
    if (value === undefined || more !== undefined)
      throw illegalArgument(
        'requirement failed: Invalid entity config: all configs to be added must be in the format "key=val" or  "key=[val1,val2]" to group values which contain commas.',
      );
    settings.set(name.trim(), value.replace(/[[\]]/g, '').trim());
  }
  const empty = [...settings].find(([, value]) => value === '');
  if (empty !== undefined)
    throw refusal(notes.notModelled(`an empty value for ${empty[0]} (--delete-config removes a setting)`));
  for (const name of options.all('delete-config').flatMap((names) => names.split(','))) settings.set(name.trim(), '');
  const invalid = [...settings.keys()].find((name) => !/^[$\w.-]+$/.test(name));
  if (invalid !== undefined) throw illegalArgument(`Invalid character found for config key: ${invalid}`);
  return settings;
}

/** The engine knows cluster-wide defaults by their names as topic settings. */
function clusterSettings(given: Settings, options: Options, context: Context): Settings {
  const readOnly = context.cluster
    .settings('broker', 'controller')
    .filter(({ name, dynamic }) => !dynamic && given.get(name));
  if (readOnly.length > 0) {
    const names = [...new Set(readOnly.map(({ name }) => name))].join(', ');
    const { trace } = executionException(
      'InvalidRequestException',
      `Cannot update these configs dynamically: [${names}]`,
    );
    throw new Failure(errorHead(options) + trace, notes.staticSetting);
  }
  const topicNames = new Map(context.cluster.settings('topic').map(({ name }) => [brokerName(name), name]));
  const modelled = keepModelled(given, (name) => topicNames.has(name), context);
  return new Map([...modelled].map(([name, value]) => [topicNames.get(name) ?? name, value]));
}
