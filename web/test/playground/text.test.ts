// Tests the helpers in src/text: durations, titles, the terms of the page's Kafka glossary, story lines, errors, and
// the list of what the model leaves out.

import { describe, expect, it } from 'vitest';
import inspectorSource from '../../../crates/explain/src/inspector/partition.rs?raw';
import { allTerms, definitionOf, findTerm, markTerms } from '../../src/text/glossary';
import { leftOut } from '../../src/text/left_out';
import { storyTitle } from '../../src/text/page';
import { problemText } from '../../src/text/problem';
import { englishWords } from '../../src/text/words';

const sources: Record<string, string> = import.meta.glob(
  '../../{src/text,src/panel,features/inspect,features/console,features/shared}/*.ts',
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);
const messages: Record<string, string> = import.meta.glob('../../../messages/en/**/*.ftl', {
  query: '?raw',
  import: 'default',
  eager: true,
});

describe('durations', () => {
  it.each([
    [450, '450 µs'],
    [1200, '1.2 ms'],
    // The largest duration that is still written in ms.
    [999_499, '999 ms'],
    [31_200_000, '31.2 s'],
    [8_600_000, '8.6 s'],
    [252_000_000, '4 min 12 s'],
    [360_000_000, '6 min'],
  ])('%d µs is %s', (micros, expected) => {
    expect(englishWords.duration(micros)).toBe(expected);
  });

  it('a range of one offset is one offset', () => {
    // The arguments are the first offset and the number of records.
    expect([englishWords.offsetRange(44, 1), englishWords.offsetRange(42, 3)]).toEqual(['offset 44', 'offsets 42–44']);
  });
});

it.each([
  ['Without emptying the elr a stale replica leads', 'Without emptying the ELR a stale replica leads'],
  ['Appended then stuck below min isr', 'Appended then stuck below min ISR'],
  ['Acks 0 1 and all wait for different things', 'acks=0, 1 and all wait for different things'],
  ['Acks 1 record is lost when its leader dies', 'acks=1 record is lost when its leader dies'],
  ['High watermark waits for the slowest in sync replica', 'High watermark waits for the slowest in-sync replica'],
])('the title %s is written as Kafka writes it', (fromFileName, expected) => {
  expect(storyTitle(fromFileName)).toBe(expected);
});

describe('glossary terms', () => {
  it('are marked at their first occurrence, as whole words and in their longest form', () => {
    const spans = markTerms(
      englishWords,
      'The high watermark is 42. ISR: high watermark, watermarks, min.insync.replicas',
    );
    expect(spans.filter(({ term }) => term).map(({ text, term }) => [text, term])).toEqual([
      ['high watermark', 'high watermark'],
      ['ISR', 'ISR'],
      ['min.insync.replicas', 'min.insync.replicas'],
    ]);
    expect(spans.map(({ text }) => text).join('')).toBe(
      'The high watermark is 42. ISR: high watermark, watermarks, min.insync.replicas',
    );
  });

  it('are not marked inside a longer name', () => {
    expect(markTerms(englishWords, 'leader.imbalance.check and partition-0').some(({ term }) => term)).toBe(false);
  });

  it('have one definition each, of under 200 characters', () => {
    expect(new Set(allTerms.map((term) => term.toLowerCase())).size).toBe(allTerms.length);
    for (const term of allTerms) {
      const definition = definitionOf(englishWords, term);
      expect(findTerm(englishWords, term)).toBe(term);
      expect(definition, term).toMatch(/\.$/);
      expect(definition.length, term).toBeLessThan(200);
    }
  });

  it('do not take a bare epoch for that of a leader or a producer', () => {
    const termsIn = (text: string) => markTerms(englishWords, text).flatMap(({ term }) => term ?? []);
    expect(termsIn('The marker is of epoch 3.')).toEqual(['marker', 'epoch']);
    expect(termsIn('It has leader epoch 3 and producer epoch 1.')).toEqual(['leader epoch', 'producer epoch']);
  });

  it('are defined if a panel passes them to `glossaryButton`', () => {
    const buttonCalls = Object.values(sources).flatMap((source) => [
      ...source.matchAll(/\bglossaryButton\(words, [^,]+, '([^']+)'\)/g),
    ]);
    expect(buttonCalls.length).toBeGreaterThan(2);
    for (const [, name] of buttonCalls) expect(allTerms).toContain(name);
  });

  it('include those that learners need', () => {
    const terms = ['producer id', 'producer epoch', 'sequence number', 'session', 'linger.ms', 'last stable offset'];
    for (const name of [...terms, 'ELR', 'last known ELR', 'unclean election', 'broker epoch', 'partition epoch'])
      expect(findTerm(englishWords, name)).toBe(name);
  });

  it('each occur in some text of the page, so that every definition can be opened', () => {
    const otherSources = Object.entries(sources).filter(([file]) => !file.endsWith('/glossary.ts'));
    // Only string literals count, since users do not see identifiers.
    const texts = otherSources.flatMap(([, source]) => source.match(/'[^'\n]*'|`[^`]*`/g) ?? []);
    // Users also see the Fluent messages, without comments and ids, and the field names that the inspector shows.
    const otherMessages = Object.entries(messages).filter(([file]) => !file.endsWith('/glossary.ftl'));
    texts.push(...otherMessages.flatMap(([, source]) => source.replace(/^#.*|^[\w .-]+ =/gm, '').split('\n')));
    texts.push(...(inspectorSource.match(/(?<=field\(&")[^"]+/g) ?? []));
    const found = new Set(texts.flatMap((text) => markTerms(englishWords, text).flatMap(({ term }) => term ?? [])));
    expect(allTerms.filter((term) => !found.has(term))).toEqual([]);
  });
});

it('the message for an internal error gives both step numbers', () => {
  const { title, text } = problemText(englishWords, { kind: 'engine-stopped', position: 1204, rebuilt: 1203 });
  expect(`${title} ${text}`).toBe(
    'The engine hit an internal error at step 1,204. ' +
      'Your run was restored up to step 1,203, including your earlier actions.',
  );
});

describe('what the model leaves out', () => {
  it('has every chapter and point of docs/reference/not-modelled.md, without the names of source files', () => {
    expect(leftOut.map(({ chapter }) => chapter)).toEqual([
      'Logs and disks',
      'Brokers',
      'The controller',
      'Clients',
      'Tools and figures',
      'The network',
    ]);
    const points = leftOut.flatMap(({ points }) => points);
    expect(points.length).toBeGreaterThan(40);
    expect(points[0]?.title).toBe('The inside of a segment');
    for (const { title, text } of points) {
      expect(title, text).not.toBe('');
      expect(text).toMatch(/\.$/);
      expect(text).not.toMatch(/\.rs|\.md/);
    }
  });
});
