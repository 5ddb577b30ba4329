// The helpers in src/text: durations, titles, glossary terms, story lines, errors, and the list of what the model leaves out.

import { describe, expect, it } from 'vitest';
import replicaFields from '../../../crates/explain/src/inspector/partition.rs?raw';
import { define, definitionOf, glossary, markTerms } from '../../src/text/glossary';
import { leftOut } from '../../src/text/left_out';
import { storyTitle } from '../../src/text/page';
import { duration, offsets } from '../../src/text/quantity';
import { produceLine } from '../../src/text/story_line';
import { troubleText } from '../../src/text/trouble';

const sources: Record<string, string> = import.meta.glob('../../src/{text,panel}/*.ts', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const messages: Record<string, string> = import.meta.glob('../../../messages/en/*.ftl', {
  query: '?raw',
  import: 'default',
  eager: true,
});

describe('durations', () => {
  it.each([
    [450, '450 µs'],
    [1200, '1.2 ms'],
    [999_949, '1000 ms'],
    [31_200_000, '31.2 s'],
    [8_600_000, '8.6 s'],
    [252_000_000, '4 min 12 s'],
    [360_000_000, '6 min'],
  ])('%d µs is %s', (micros, said) => {
    expect(duration(micros)).toBe(said);
  });

  it('a range of one offset is one offset', () => {
    expect([offsets(44, 1), offsets(42, 3)]).toEqual(['offset 44', 'offsets 42–44']);
  });
});

it.each([
  ['Without emptying the elr a stale replica leads', 'Without emptying the ELR a stale replica leads'],
  ['Appended then stuck below min isr', 'Appended then stuck below min ISR'],
  ['Acks 0 1 and all wait for different things', 'acks=0, 1 and all wait for different things'],
  ['Acks 1 record is lost when its leader dies', 'acks=1 record is lost when its leader dies'],
  ['High watermark waits for the slowest in sync replica', 'High watermark waits for the slowest in-sync replica'],
])('the title %s is written as Kafka writes it', (made, shown) => {
  expect(storyTitle(made)).toBe(shown);
});

describe('terms', () => {
  it('are marked where they first stand, whole and by their longest form', () => {
    const spans = markTerms('The high watermark is 42. ISR: high watermark, watermarks, min.insync.replicas');
    expect(spans.filter(({ entry }) => entry).map(({ text, entry }) => [text, entry?.term])).toEqual([
      ['high watermark', 'high watermark'],
      ['ISR', 'ISR'],
      ['min.insync.replicas', 'min.insync.replicas'],
    ]);
    expect(spans.map(({ text }) => text).join('')).toBe(
      'The high watermark is 42. ISR: high watermark, watermarks, min.insync.replicas',
    );
  });

  it('do not take a part of a name', () => {
    expect(markTerms('leader.imbalance.check and partition-0').some(({ entry }) => entry)).toBe(false);
  });

  it('have one definition each, one or two sentences long', () => {
    expect(new Set(glossary.map(({ term }) => term)).size).toBe(glossary.length);
    for (const { term, definition } of glossary) {
      expect(define(term).definition).toBe(definition);
      expect(definition, term).toMatch(/\.$/);
      expect(definition.length, term).toBeLessThan(200);
    }
  });

  it('tell the epoch of a leader from that of a producer, and leave alone that of a coordinator', () => {
    const marked = (text: string) => markTerms(text).find(({ text }) => /^epochs?$/.test(text))?.entry?.term;
    expect(marked('Broker 2 became the leader in epoch 3.')).toBe('leader epoch');
    expect(marked('The batch had sequence number 4 in epoch 1 of producer 1000.')).toBe('producer epoch');
    expect(marked('web raised its epoch to 2. It numbers from 0 again.')).toBe('producer epoch');
    expect(marked('The marker came from an earlier coordinator than the one before, of epoch 3.')).toBeUndefined();
  });

  it('that a panel asks for by name are defined', () => {
    const asked = Object.values(sources).flatMap((source) => [...source.matchAll(/\bdefine\('([^']+)'\)/g)]);
    expect(asked.length).toBeGreaterThan(2);
    for (const [, name] of asked) expect(() => define(name as string), name).not.toThrow();
  });

  it('that the page is to explain are defined', () => {
    const terms = ['producer id', 'producer epoch', 'sequence number', 'session', 'linger.ms', 'last stable offset'];
    for (const name of [...terms, 'ELR', 'last known ELR', 'unclean election', 'broker epoch', 'partition epoch'])
      expect(definitionOf(name)?.term).toBe(name);
  });

  it('each stand somewhere in what the page says, so that every definition is reached', () => {
    const said = Object.entries(sources).filter(([file]) => !file.endsWith('/glossary.ts'));
    // Only string literals count, since users do not see identifiers.
    const texts = said.flatMap(([, source]) => source.match(/'[^'\n]*'|`[^`]*`/g) ?? []);
    texts.push(...Object.values(messages).flatMap((source) => source.replace(/^#.*|^[\w-]+ =/gm, '').split('\n')));
    texts.push(...(replicaFields.match(/(?<=field\(&")[^"]+/g) ?? []));
    const found = new Set(texts.flatMap((text) => markTerms(text).flatMap(({ entry }) => entry?.term ?? [])));
    expect(glossary.map(({ term }) => term).filter((term) => !found.has(term))).toEqual([]);
  });
});

describe('a story line', () => {
  it.each([
    [
      { topic: 't', key: 'k1', value: 'v1', partition: 'auto', acks: '1', from: null } as const,
      'produce t key=k1 value=v1 acks=1',
    ],
    [
      { topic: 't', key: '', value: 'a "b" \\', partition: 0, acks: 'all', from: 'web' } as const,
      'produce t value="a \\"b\\" \\\\" partition=0 acks=all from=web',
    ],
    [
      { topic: 't', key: 'x # y', value: '', partition: 1, acks: '0', from: null } as const,
      'produce t key="x # y" value="" partition=1 acks=0',
    ],
  ])('%j', (draft, line) => {
    expect(produceLine({ headers: '', count: '', rate: '', ...draft })).toBe(line);
  });

  it.each([
    [{ key: 'ord-0099', count: '3' }, 'produce t key="ord-{n}" first=99 digits=4 value=v count=3 acks=1'],
    [{ key: 'k', count: '3', rate: '50' }, 'produce t key=k value=v count=3 rate=50 acks=1'],
    [{ key: 'k1', rate: '5' }, 'produce t key=k1 value=v count=1 rate=5 acks=1'],
    [{ key: 'k1', headers: 'source:a b' }, 'produce t key=k1 value=v headers="source:a b" acks=1'],
    [{ key: 'k1', count: 'many' }, 'produce t key="k{n}" first=1 value=v count=many acks=1'],
  ])('of several, at a rate, with headers: %j', (change, line) => {
    const draft = {
      topic: 't',
      value: 'v',
      partition: 'auto',
      acks: '1',
      headers: '',
      count: '',
      rate: '',
      from: null,
    } as const;
    expect(produceLine({ ...draft, ...change })).toBe(line);
  });
});

it('an internal error is told in the same tone, with the numbers', () => {
  const { title, text } = troubleText({ kind: 'engine-stopped', position: 1204, rebuilt: 1203 });
  expect(`${title} ${text}`).toBe(
    'The engine stopped on an internal error at step 1,204. Your run was rebuilt up to step 1,203, with what you did before.',
  );
});

describe('what the model leaves out', () => {
  it('is all of the list in the repository, without the files that a test of the engine looks for', () => {
    expect(leftOut.map(({ chapter }) => chapter)).toEqual([
      'Logs and disks',
      'Brokers',
      'The controller',
      'Clients',
      'Tools and figures',
    ]);
    const points = leftOut.flatMap(({ points }) => points);
    expect(points.length).toBeGreaterThan(40);
    expect(points[0]?.title).toBe('The inside of a segment');
    for (const { title, text } of points) {
      expect(title, text).not.toBe('');
      expect(text).toMatch(/\.$/);
      expect(text).not.toContain('.rs');
    }
  });
});
