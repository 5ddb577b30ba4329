// Tests the menu of a thing on the stage (its target): which entries it has, and the story lines that they run. `start`
// and `produced` are boards of a cluster with the brokers b1 to b3, the controller c1, the topic orders.placed and the
// producer order-service. In `start`, fetches are parked (waiting) at b1; in `produced`, a batch is on its way.

import { describe, expect, it } from 'vitest';
import type { ArgListing, Board, CommandListing, ProcessState } from '../../src/engine/view';
import {
  CONNECTION_FIELDS,
  formValueKey,
  type MenuEntry,
  menuOf,
  runsWithoutForm,
  storyLineOf,
} from '../../src/model/subjects/menu';
import { partitionNumbersOf, topicsOf } from '../../src/model/subjects/partition_name';
import { type MenuTarget, menuTargetOf } from '../../src/model/subjects/target';
import { asSentence } from '../../src/text/menu';
import { produced, start } from '../fixtures/boards';

/** An optional argument of a command. In `overrides`, `many: true` lets it take several values. */
const optional = (name: string, kind: ArgListing['kind'], overrides: Partial<ArgListing> = {}): ArgListing => ({
  name,
  kind,
  must: false,
  many: false,
  choices: [],
  describe: '',
  help: '',
  ...overrides,
});
const required = (name: string, kind: ArgListing['kind'], overrides: Partial<ArgListing> = {}) =>
  optional(name, kind, { must: true, ...overrides });

/**
 * A command: `menus` are the kinds of entity that offer it, `words` its positional and `keys` its key=value arguments.
 */
const command = (
  name: string,
  menus: string[],
  words: ArgListing[] = [],
  keys: ArgListing[] = [],
  settings: string[] = [],
): CommandListing => ({
  name,
  chapter: '',
  menus: menus.map((entityKind) => ({ of: entityKind, label: name })),
  help: '',
  summary: '',
  usage: name,
  words,
  keys,
  settings: settings.map((name) => ({ name, default: '1', meaning: '', choices: [] })),
});

/** A server is a broker or a controller. */
const serversArg = required('process', 'server', { many: true });
const brokersArg = required('broker', 'broker', { many: true });
const commands = [
  command(
    'topic',
    ['cluster'],
    [required('name', 'text')],
    ['assignment', 'partitions', 'replication-factor'].map((name) => optional(name, 'text')),
    ['min.insync.replicas'],
  ),
  command(
    'produce',
    ['partition', 'producer'],
    [required('topic', 'topic'), optional('key', 'text')],
    [optional('key', 'text'), optional('partition', 'count'), optional('from', 'text')],
  ),
  command('commit', ['consumer'], [required('partition', 'partition')], [optional('by', 'consumer')]),
  command('crash', ['broker'], [serversArg]),
  command('start', ['broker'], [brokersArg]),
  command('resume', ['broker'], [serversArg]),
  command('slow-disk', ['broker'], [brokersArg], [required('by', 'duration')]),
  command('config process', ['broker'], [required('process', 'server')], [], ['replica.lag.time.max.ms']),
  command('cut', ['connection'], [required('connection', 'connection')]),
  command(
    'elect',
    ['partition'],
    [required('election', 'choice', { choices: ['preferred', 'unclean'] }), optional('partition', 'partition')],
  ),
  command('config topic', ['topic'], [required('topic', 'topic')], [], ['min.insync.replicas']),
];

const partitions = start.partitions.map(({ name }) => name);

function entriesOf(target: MenuTarget, board: Board = start, formValues = {}): MenuEntry[] {
  return menuOf({ board, partitions, acts: [] }, commands, target, formValues).sections.flatMap(
    ({ entries }) => entries,
  );
}

/** The entry for the command `name`. A command such as `elect` has one entry for each `choice`. */
function entryOf(name: string, target: MenuTarget, choice = ''): MenuEntry {
  const found = entriesOf(target).find((entry) => entry.command.name === name && entry.choice === choice);
  if (found === undefined) throw new Error(`${name} is not offered`);
  return found;
}

const b1: MenuTarget = { kind: 'broker', id: 1 };
const p0: MenuTarget = { kind: 'partition', name: 'orders.placed-0' };

const withBroker1 = (state: ProcessState): Board => ({
  ...start,
  brokers: start.brokers.map((broker) => (broker.id === 1 ? { ...broker, state } : broker)),
});
const commandNames = (target: MenuTarget, board?: Board) => entriesOf(target, board).map(({ command }) => command.name);

describe('a menu', () => {
  it('offers to start what is down, to crash what is up, to resume what is paused', () => {
    expect(commandNames(b1, withBroker1('running'))).toEqual(['crash', 'slow-disk', 'config process']);
    expect(commandNames(b1, withBroker1('down'))).toEqual(['start', 'slow-disk', 'config process']);
    expect(commandNames(b1, withBroker1('paused'))).toEqual(['crash', 'resume', 'slow-disk', 'config process']);
  });

  it('offers a controller only what a controller can do', () => {
    expect(commandNames({ kind: 'controller', node: start.controllers[0]?.node ?? '' })).toEqual([
      'crash',
      'config process',
    ]);
  });

  it("has one entry per choice if that is the command's only argument", () => {
    expect(storyLineOf(entryOf('elect', p0, 'unclean'), {})).toBe('elect unclean orders.placed-0');
    expect(runsWithoutForm(entryOf('elect', p0, 'preferred'))).toBe(true);
  });

  it('of a replica joins the menus of its broker and its partition', () => {
    const all = commandNames({ kind: 'replica', partition: 'orders.placed-0', broker: 1 });
    expect(all).toEqual(['crash', 'slow-disk', 'config process', 'produce', 'elect', 'elect', 'config topic']);
  });

  it('offers partitions and topics that the board does not include', () => {
    const partitions = ['orders.placed-0', 'orders.placed-1', 'a-b-0', 'a-b-63'];
    const consumer: MenuTarget = { kind: 'consumer', node: start.consumers[0]?.node ?? '' };
    const offered = menuOf({ board: start, partitions, acts: [] }, commands, consumer, {}).sections[0]?.entries ?? [];
    const commit = offered.find(({ command }) => command.name === 'commit');
    expect(commit?.fields.map(({ name, choices }) => [name, choices])).toEqual([['partition', partitions]]);
    expect(topicsOf(partitions)).toEqual(['orders.placed', 'a-b']);
    expect(partitionNumbersOf(partitions, 'a-b')).toEqual([0, 63]);
  });

  it('lists the connections to every other process', () => {
    const { connections } = menuOf({ board: start, partitions, acts: [] }, commands, b1, {});
    // `to: null` stands for all connections of b1.
    expect(connections.map(({ to }) => to)).toEqual(expect.arrayContaining(['b2', 'b3', 'c1', 'order-service', null]));
    expect(connections.some(({ to }) => to === 'b1')).toBe(false);
  });
});

describe('the menu of several selected processes', () => {
  const several: MenuTarget = { kind: 'several', nodes: ['b1', 'b2', 'c1'] };
  // `applicableNodes` is empty if the command applies to all selected processes.
  const resultOf = (name: string, board?: Board, formValues = {}) => {
    const entry = entriesOf(several, board).find(({ command }) => command.name === name);
    return entry && { line: storyLineOf(entry, formValues), applicableNodes: entry.applicableNodes };
  };

  it('one line names all that the command applies to', () => {
    expect(resultOf('crash')).toEqual({ line: 'crash b1 b2 c1', applicableNodes: [] });
    expect(resultOf('crash', withBroker1('down'))).toEqual({ line: 'crash b2 c1', applicableNodes: ['b2', 'c1'] });
    expect(resultOf('start', withBroker1('down'))).toEqual({ line: 'start b1', applicableNodes: ['b1'] });
    expect(resultOf('start')).toBeUndefined();
  });

  it('broker commands skip controllers, and commands for one process are not offered', () => {
    const entryKey = 'slow-disk several';
    const formValues = { [formValueKey(entryKey, 'by')]: '20ms' };
    expect(resultOf('slow-disk', start, formValues)).toEqual({
      line: 'slow-disk b1 b2 by=20ms',
      applicableNodes: ['b1', 'b2'],
    });
    expect(resultOf('config process')).toBeUndefined();
  });
});

describe('the story line of an entry', () => {
  it("fills in the menu's target", () => {
    expect(storyLineOf(entryOf('crash', b1), {})).toBe('crash b1');
    const producer: MenuTarget = { kind: 'producer', node: 'order-service' };
    expect(storyLineOf(entryOf('produce', producer), {})).toBe('produce orders.placed key="k{n}" from=order-service');
  });

  it('has each entered value once, quoted where needed', () => {
    const slow = entryOf('slow-disk', b1);
    expect(storyLineOf(slow, { [formValueKey(slow.key, 'by')]: ' 200ms ' })).toBe('slow-disk b1 by=200ms');
    const produce = entryOf('produce', { kind: 'producer', node: 'order-service' });
    const formValues = { [formValueKey(produce.key, 'key')]: 'a # b', [formValueKey(produce.key, 'partition')]: '1' };
    expect(storyLineOf(produce, formValues)).toBe('produce orders.placed key="a # b" partition=1 from=order-service');
  });

  it.each([
    [{}, 'cut b1-b2'],
    [{ [CONNECTION_FIELDS.direction]: 'there' }, 'cut b1>b2'],
    [{ [CONNECTION_FIELDS.direction]: 'back', [CONNECTION_FIELDS.traffic]: 'fetch' }, 'cut b2>b1:fetch'],
  ])('narrows a connection as asked: %j', (formValues, line) => {
    const [cut] = entriesOf({ kind: 'connection', from: 'b1', to: 'b2' }, start, formValues);
    expect(cut && storyLineOf(cut, formValues)).toBe(line);
  });

  it('names only the process, for all its connections', () => {
    const [cut] = entriesOf({ kind: 'connection', from: 'b1', to: null });
    expect(cut && storyLineOf(cut, {})).toBe('cut b1');
  });

  it('has defaults unless an assignment replaces them, and has only the settings that were chosen', () => {
    const topic = entryOf('topic', { kind: 'cluster' });
    expect(storyLineOf(topic, {})).toBe('topic topic-1 partitions=1 replication-factor=3');
    const formValues = {
      [formValueKey(topic.key, 'assignment')]: '1,2',
      [formValueKey(topic.key, 'min.insync.replicas')]: '2',
    };
    expect(storyLineOf(topic, formValues)).toBe('topic topic-1 assignment=1,2 min.insync.replicas=2');
  });
});

it('the menu of a message or a parked request is that of its connection', () => {
  const message = produced.messages[0];
  const parked = start.parked[0];
  expect(menuTargetOf(produced, { kind: 'message', key: message?.key ?? '' })).toEqual({
    kind: 'connection',
    from: message?.from,
    to: message?.to,
  });
  expect(menuTargetOf(start, { kind: 'parked', key: parked?.key ?? '' })).toMatchObject({
    from: parked?.from,
    to: 'b1',
  });
  expect(menuTargetOf(start, { kind: 'parked', key: 'gone' })).toEqual({ kind: 'parked', key: 'gone' });
});

it('an error beside a form is a sentence', () => {
  expect(asSentence('unknown broker b9; this cluster has b1, b2, b3')).toBe(
    'Unknown broker b9; this cluster has b1, b2, b3.',
  );
});
