// An interval of a run as text and as a sequence diagram: for the shipped stories, and for text that tries to inject markup.

import { beforeAll, describe, expect, it } from 'vitest';
import type { Engine } from '../../src/engine/engine';
import { Run } from '../../src/model/run';
import { embedCode } from '../../src/share/embed';
import { asMermaid, asText } from '../../src/share/exports';
import { plain } from '../../src/share/picture/markup';
import { loadMessages, say } from '../../src/text/messages';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';
import { type Diagram, readMermaid } from '../fixtures/mermaid';

await loadMessages();

let engine: Engine;

beforeAll(() => {
  engine = startEngine();
});

const open = (name: string) => new Run(engine, engine.storyText(name));
const diagramOf = (run: Run, routine = false, to = run.timeline.end.position) =>
  asMermaid('A story', run.session.exportDiagram(run.timeline.begin.position, to, routine));
const textOf = (run: Run, title: string) =>
  asText(title, run.session.exportText(run.timeline.begin.position, run.timeline.end.position));

describe('an interval of the first story', () => {
  it('has the arrows of the batch in the order in which they arrive', async () => {
    const run = open('the_life_of_a_batch');
    const { captions } = run.timeline;
    const told = captions.find(({ headline }) => headline === 'The producer is told.');
    const { participants, arrows } = await readMermaid(diagramOf(run, false, told?.position));
    expect(participants.slice(0, 4)).toEqual(['order-service', 'broker 1', 'broker 2', 'broker 3']);
    const placed = arrows.filter(({ text }) => text.endsWith('orders.placed-0'));
    const way = placed.map(({ from, to, line, text }) => `${from} ${line} ${to}: ${text.replace(/, .*/, '')}`);
    const inOrder = [
      'order-service solid broker 1: 3 records',
      'broker 1 dotted broker 2: records 42–44',
      'broker 2 solid broker 1: fetch at 45',
    ];
    expect(way.filter((one) => inOrder.includes(one))).toEqual(inOrder);
    expect(way).toContain('broker 1 dotted broker 3: records 42–44');
    expect(way).toContain('broker 3 solid broker 1: fetch at 45');
  });

  it('has a note where the high watermark moved, after the fetch that moved it', () => {
    const run = open('the_life_of_a_batch');
    const lines = diagramOf(run).split('\n');
    const moved = lines.findIndex((line) => line.includes('High watermark 42'));
    expect(lines[moved]).toMatch(/^ {4}Note over n\d+: /);
    const fetches = lines.slice(0, moved).filter((line) => line.includes('fetch at 45, orders.placed-0'));
    expect(fetches).toHaveLength(2);
  });

  it('is exported as the lines of the log, with the captions', () => {
    const run = open('the_life_of_a_batch');
    const text = textOf(run, 'The life of a batch');
    const lines = text.split('\n');
    expect(lines[0]).toBe('The life of a batch');
    expect(text).toMatch(/\n\nOne follower is not enough\.\nacks=all waits for every replica in the ISR\./);
    expect(text).toMatch(
      /\n\d+\.\d{3} {2}orders\.placed-0: High watermark 42 → 45: records .* \(offsets 42–44\) are committed/,
    );
    const times = lines.flatMap((line) => line.match(/^(\d+\.\d{3}) {2}/)?.[1] ?? []).map(Number);
    expect(times.length).toBeGreaterThan(20);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });

  it('begins and ends where it was asked to', () => {
    const run = open('the_life_of_a_batch');
    const { end, captions } = run.timeline;
    const [from, to] = [captions[2]?.position ?? 0, captions[4]?.position ?? 0];
    const lines = run.session.exportText(from, to).map(say);
    expect(captions.filter(({ headline }) => lines.includes(headline))).toEqual(captions.slice(2, 5));
    const logged = run.session.log(end.position, 10_000).filter(({ position }) => position > from && position <= to);
    const events = lines.filter((line) => /^\d+\.\d{3} {2}/.test(line));
    expect(events).toEqual(logged.map(({ message }) => expect.stringContaining(say(message))));
    expect(asText('Nothing', run.session.exportText(from + 1, from + 1))).toBe('');
  });
});

/** The rows that must not occur: a note placed over the wrong process, a delivery to a crashed one, and routine requests. */
function wrongRows(rows: Diagram['rows']): Diagram['rows'] {
  const down = new Set<string>();
  return rows.filter((row) => {
    if ('line' in row)
      return /^(Metadata|ApiVersions)/.test(row.text) || (/^(solid|dotted)$/.test(row.line) && down.has(row.to));
    const [, named, verb] = row.text.match(/^[\d.]+ (?:\S+: )?((?:Broker|Controller) \d+) (\w+)/) ?? [];
    if (named === undefined) return false;
    const process = named.toLowerCase();
    if (verb === 'crashed') down.add(process);
    if (verb === 'started') down.delete(process);
    return row.over.length === 1 && row.over[0] !== process;
  });
}

describe('every story', () => {
  it('can be exported as a diagram and as text', async () => {
    for (const { name } of engine.stories()) {
      const run = open(name);
      for (const routine of [false, true]) {
        const { arrows, rows } = await readMermaid(diagramOf(run, routine));
        if (!routine) expect(wrongRows(rows), name).toEqual([]);
        expect(arrows.length, name).toBeGreaterThan(0);
        expect(arrows.length, name).toBeLessThanOrEqual(300);
      }
      expect(textOf(run, name).length, name).toBeGreaterThan(100);
      run.free();
    }
  }, 120_000);
});

const hostile = [
  'a; b #35; end\nautonumber',
  '%% comment',
  'n0->>n1: x',
  '"><script>alert(1)</script>',
  '\u202eevil\u0000',
  '---',
  'wrap: style x: #a;',
  '漢字 🐘',
];

describe('hostile words', () => {
  it.each(hostile)('%j cannot end a line or start a statement', async (words) => {
    const lines = [
      { statement: 'participant n0 as ', text: words, wraps: false },
      { statement: 'n0->>n0: ', text: words, wraps: false },
      { statement: 'Note over n0: ', text: `${words} `.repeat(20), wraps: true },
    ];
    const read = await readMermaid(asMermaid(words, lines));
    expect([read.participants.length, read.arrows.length, read.notes.length, read.others]).toEqual([1, 1, 1, 0]);
    expect(read.arrows[0]?.text).toBe(plain(words));
    const text = asText(words, [words]);
    expect(text).not.toMatch(/[^\P{Cc}\n]|\u202e/u);
  });

  it.each(hostile)('%j stays text in the markup of an embed', (words) => {
    const markup = embedCode('html', {
      folder: 'https://example.org/',
      withScript: true,
      bare: true,
      link: '#v1.abc',
      story: '',
      at: '0us',
      picture: '<svg width="9" height="9" role="img"/>',
      words,
    });
    expect(markup.match(/<[a-z/][^\s>]*/g)).toEqual([
      '<script',
      '</script',
      '<div',
      '<highwater-playground',
      '<svg',
      '<p',
      '<a',
      '</a',
      '</p',
      '</highwater-playground',
      '</div',
    ]);
  });
});
