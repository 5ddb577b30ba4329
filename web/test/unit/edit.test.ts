// The settings tab: which values are in effect, and the story line that changes one.

import { describe, expect, it } from 'vitest';
import { matchesQuery } from '../../src/edit/search';
import { configLine, effectiveValues, isSetExplicitly, ownersIn, setupLineOwner } from '../../src/edit/setting_values';
import type { ConfigListing, ConfigScope, ConfigView } from '../../src/engine/view';
import { rangeLabel } from '../../src/text/edit';

const setting = (
  scope: ConfigScope,
  name: string,
  initial: string,
  change: Partial<ConfigListing> = {},
): ConfigListing => ({
  scope,
  name,
  kind: 'number',
  unit: '',
  least: '1',
  most: '',
  choices: [],
  default: initial,
  meaning: '',
  dynamic: scope === 'topic',
  ...change,
});

/** The settings that are set for the topic or process `of`. An empty `of` means the whole cluster. */
const view = (scope: ConfigScope, of: string, values: Record<string, string> = {}): ConfigView => ({
  scope,
  of,
  values: Object.entries(values).map(([name, value]) => ({ name, value })),
});

const minIsr = setting('topic', 'min.insync.replicas', '1');
const lag = setting('broker', 'replica.lag.time.max.ms', '30000');
const rack = setting('broker', 'broker.rack', '', { kind: 'text' });

describe('the value of a setting', () => {
  const views = [
    view('topic', '', { 'min.insync.replicas': '2' }),
    view('topic', 'orders'),
    view('topic', 'payments', { 'min.insync.replicas': '3' }),
    view('broker', 'b1', { 'replica.lag.time.max.ms': '5000', 'broker.rack': 'a' }),
    view('broker', 'b2', { 'broker.rack': 'b' }),
  ];

  it('of a topic is its own, else that of the cluster, else the default', () => {
    expect(effectiveValues(views, minIsr, 'payments')).toEqual(['3']);
    expect(effectiveValues(views, minIsr, 'orders')).toEqual(['2']);
    expect(effectiveValues([view('topic', '')], minIsr, 'orders')).toEqual(['1']);
    expect([isSetExplicitly(views, minIsr, 'payments'), isSetExplicitly(views, minIsr, 'orders')]).toEqual([
      true,
      false,
    ]);
  });

  it('of every broker is one or several; racks are one list', () => {
    expect(effectiveValues(views, lag, '')).toEqual(['5000', '30000']);
    expect(effectiveValues(views, lag, 'b1')).toEqual(['5000']);
    expect(effectiveValues(views, lag, 'b2')).toEqual(['30000']);
    expect(effectiveValues(views, rack, '')).toEqual(['a,b']);
    expect(effectiveValues([view('broker', 'b1'), view('broker', 'b2')], rack, '')).toEqual(['']);
  });

  it('has only owners that exist', () => {
    expect(ownersIn(views, 'broker')).toEqual(['', 'b1', 'b2']);
    expect(ownersIn(views, 'topic')).toEqual(['', 'orders', 'payments']);
    expect(ownersIn(views, 'producer')).toEqual([]);
  });
});

describe('a new value', () => {
  it.each([
    [minIsr, 'orders', '2', 'config topic orders min.insync.replicas=2'],
    [minIsr, 'orders', '', 'config topic orders min.insync.replicas='],
    [minIsr, '', '2', 'config cluster min.insync.replicas=2'],
    [lag, 'b2', '5000', 'config process b2 replica.lag.time.max.ms=5000'],
    [lag, '', '5000', null],
    [rack, 'b2', 'x', null],
    [setting('producer', 'acks', 'all'), 'app', '1', 'config producer app acks=1'],
    [setting('consumer', 'client.rack', ''), 'r', 'a b', 'config consumer r client.rack="a b"'],
  ])('becomes a story line, if it can change while running: %#', (listing, of, value, line) => {
    expect(configLine(listing, of, value)).toBe(line);
  });

  it('of the controller goes on the cluster line', () => {
    expect(setupLineOwner(setting('controller', 'num.partitions', '1'), 'c1')).toBe('');
    expect(setupLineOwner(lag, 'b2')).toBe('b2');
  });

  it('has bounds where Kafka has some', () => {
    expect(rangeLabel(minIsr)).toBe('at least 1');
    expect(rangeLabel(setting('controller', 'x', '1', { least: '0', most: '1' }))).toBe('0 to 1');
    expect(rangeLabel(rack)).toBe('');
  });
});

it('the search matches each word, in any order', () => {
  expect(matchesQuery('LAG  time', 'replica.lag.time.max.ms', 'A follower')).toBe(true);
  expect(matchesQuery('lag producer', 'replica.lag.time.max.ms', 'A follower')).toBe(false);
  expect(matchesQuery('', 'anything')).toBe(true);
});
