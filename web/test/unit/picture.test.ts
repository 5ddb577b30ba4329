// A moment as a picture: well formed, self-contained, with the board's words, whatever keys, values and names hold.

import { describe, expect, it } from 'vitest';
import type { Board } from '../../src/engine/view';
import type { Frame } from '../../src/scene/frame';
import { escaped, plain } from '../../src/share/picture/markup';
import { palette, type Theme } from '../../src/share/picture/palette';
import { picture as draw, type Shot } from '../../src/share/picture/picture';
import { truncate, widthOf, wrapLines } from '../../src/share/picture/text';
import * as boards from '../fixtures/boards';
import { frame } from '../fixtures/frame';
import { many } from '../fixtures/many';
import { parse, type XmlElement } from '../fixtures/xml';

const caption = {
  headline: 'One follower is not enough.',
  text: 'acks=all waits for every replica in the ISR. Broker 3 is in it and stands, as far as the leader knows, at 42.',
};

type Moment = Pick<Shot, 'caption' | 'story'> & { frame: Frame };

const picture = ({ frame, ...shot }: Moment, theme: Theme, hasOverview = false) =>
  draw([{ ...shot, panes: [{ frame, hasOverview }] }], theme).svg;

function moment(board: Board, more: Partial<Frame> = {}, of: Partial<Moment> = {}): Moment {
  return { frame: frame(board, more), caption, story: 'The life of a batch', ...of };
}

const storyBoards = boards.firstStory;

function textsOf(element: XmlElement): string[] {
  const own = element.name === 'text' ? [element.text] : [];
  return [...own, ...element.children.flatMap(textsOf)];
}

function everything(element: XmlElement): XmlElement[] {
  return [element, ...element.children.flatMap(everything)];
}

describe('a picture of a moment', () => {
  it.each(storyBoards.map((board) => [board]))('is well formed: board %# of the story', (board) => {
    for (const theme of ['light', 'dark'] as const) {
      const svg = picture(moment(board, { time: board.time + 500 }), theme);
      const root = parse(svg);
      expect(root.name).toBe('svg');
      expect(root.attributes.get('xmlns')).toBe('http://www.w3.org/2000/svg');
      expect(root.children[0]?.name).toBe('title');
      expect(root.children[1]?.name).toBe('desc');
    }
  });

  it('is self-contained: no style, script, id or reference', () => {
    const elements = storyBoards.flatMap((board) => everything(parse(picture(moment(board), 'light'))));
    const allowed = ['svg', 'title', 'desc', 'g', 'path', 'rect', 'circle', 'text', 'tspan'];
    expect(elements.map(({ name }) => name).filter((name) => !allowed.includes(name))).toEqual([]);
    const attributes = elements.flatMap(({ attributes }) => [...attributes]);
    expect(attributes.filter(([key]) => /^(on|style$|class$|id$|href$|xlink)/.test(key))).toEqual([]);
    expect(attributes.filter(([, value]) => value.includes('url('))).toEqual([]);
  });

  it('draws the stage with a row for each broker, and copies below their originals', () => {
    for (const board of storyBoards)
      expect(picture(moment(board), 'dark')).not.toMatch(/NaN|undefined| (style|class|id)=/);
    const all = everything(parse(picture(moment(boards.oneOfTwo), 'light')));
    const places = (words: RegExp, axis: string) =>
      new Set(
        all
          .filter(({ name, text }) => name === 'text' && words.test(text))
          .map(({ attributes }) => attributes.get(axis)),
      ).size;
    expect([places(/^broker \d$/, 'x'), places(/^broker \d$/, 'y')]).toEqual([1, 3]);
    expect([places(/^41$/, 'x'), places(/^41$/, 'y')]).toEqual([1, 3]);
  });

  it('says what the stage says', () => {
    const description = textsOf(parse(picture(moment(boards.oneOfTwo), 'light')));
    for (const words of [
      'broker 1',
      'broker 2',
      'broker 3',
      'orders.placed-0',
      'orders.placed-1',
      'order-service',
      'reporting',
    ]) {
      expect(description.map((line) => line.split(' · ')[0])).toContain(words);
    }
    expect(description.filter((words) => words.startsWith('★ leader'))).toHaveLength(2);
    expect(description).toContain('One follower is not enough.');
    for (const offset of ['42', '43', '44']) expect(description).toContain(offset);
  });

  it('has a title and a description for screen readers', () => {
    const [title, desc] = parse(picture(moment(boards.oneOfTwo), 'light')).children;
    expect(title?.text).toBe(
      'The life of a batch, at 0.009 s: One follower is not enough.'.replace('0.009', clockOf(boards.oneOfTwo)),
    );
    expect(desc?.text).toContain('orders.placed-0 on broker 1: leader, epoch 0');
    expect(desc?.text).toContain('high watermark 42, log end offset 45.');
  });

  it('keeps every element inside its view box', () => {
    for (const board of [...storyBoards, boards.large(5, 9, 6), boards.large(12, 3, 0)]) {
      const root = parse(picture(moment(numbered(board)), 'light', board.partitionCount > 2));
      const [, , width, height] = (root.attributes.get('viewBox') ?? '').split(' ').map(Number) as [
        0,
        0,
        number,
        number,
      ];
      for (const { attributes } of everything(root)) {
        if (!attributes.has('x') || !attributes.has('y')) continue;
        const [x, y] = [Number(attributes.get('x')), Number(attributes.get('y'))];
        expect(x).toBeLessThanOrEqual(width);
        expect(y).toBeLessThanOrEqual(height);
      }
    }
  });

  it('shows flushed offsets only with the disk layer', () => {
    const description = (diskLayer: boolean) =>
      textsOf(parse(picture(moment(boards.oneOfTwo, { diskLayer }), 'light')));
    expect([false, true].map((diskLayer) => description(diskLayer).join().includes('0 flushed'))).toEqual([
      false,
      true,
    ]);
  });

  it('shows many partitions as tiles in the rows of their brokers, and the picked one on the stage', () => {
    const svg = picture(moment(numbered(boards.large(32, 32, 8)), { openPartition: 'big-4' }), 'light', true);
    const description = textsOf(parse(svg));
    for (const words of ['big', '31', 'broker 32', 'big-4']) expect(description).toContain(words);
    // Each partition has one leader; two followers, of which one is a record behind and one two.
    expect(description.filter((words) => words === '★')).toHaveLength(32);
    const bars = everything(parse(svg)).filter(({ attributes }) => attributes.get('fill-opacity') === '0.35');
    expect(bars).toHaveLength(64);
    expect(description.filter((words) => words.startsWith('broker ')).slice(32)).toEqual([
      'broker 5',
      'broker 6',
      'broker 7',
    ]);
    expect(svg.length).toBeLessThan(100_000);
    expect(parse(svg).children[1]?.text).toContain('32 partitions on 32 brokers.');
  });

  it('shows a map of each topic when there are too many partitions to list', () => {
    const board = many(12, 1024);
    const root = parse(picture(moment(board), 'dark', true));
    const description = textsOf(root);
    for (const topic of ['audit', 'orders', 'payments', 'shipments']) expect(description).toContain(topic);
    // Every fiftieth lacks a member of its ISR, from the eighth on: 7, 57, 107, 157, 207.
    expect(description).toContain('256 partitions · 5 under-replicated');
    const cells = everything(root)
      .filter(({ attributes }) => attributes.get('fill-opacity') === '0.3')
      .map(({ attributes }) => attributes.get('d')?.split('z').length);
    // Each topic has 251 healthy cells, and splitting at the end of each gives one piece more.
    expect(cells).toEqual([252, 252, 252, 252]);
  });
});

/** Gives each partition its index as its `row`. */
function numbered(board: Board): Board {
  return { ...board, partitions: board.partitions.map((partition, row) => ({ ...partition, row })) };
}

function clockOf({ time }: Board): string {
  return (time / 1e6).toFixed(3);
}

const hostile = [
  '<script>alert(1)</script>',
  '"><svg onload=alert(1)>',
  "' onmouseover='alert(1)",
  ']]>&lt;&#60;&nbsp;',
  '\u0000\u0008\u001b[31m',
  '\u202eevil\u2066\u200f',
  '\ud800lone\udfff\ufffe',
  '<!--',
  '-->',
  '<![CDATA[',
  '日本語 🐘',
];

describe('hostile words', () => {
  it.each(hostile)('%j stays text wherever it stands', (words) => {
    const board = renamed(boards.oneOfTwo, words);
    const svg = picture(moment(board, {}, { caption: { headline: words, text: words }, story: words }), 'light', true);
    const root = parse(svg);
    const names = new Set(everything(root).map(({ name }) => name));
    expect(
      [...names].filter(
        (name) => !['svg', 'title', 'desc', 'g', 'path', 'rect', 'circle', 'text', 'tspan'].includes(name),
      ),
    ).toEqual([]);
    expect(svg).not.toMatch(/[\p{Cc}\u202a-\u202e\u2066-\u2069\u200e\u200f]/u);
    expect(root.children[0]?.text).toContain(plain(words));
  });

  it('is the same text again after parsing', () => {
    for (const words of hostile) {
      expect(parse(`<a b="${escaped(words)}">${escaped(words)}</a>`).text).toBe(plain(words));
      expect(parse(`<a b="${escaped(words)}"/>`).attributes.get('b')).toBe(plain(words));
    }
  });
});

/** Replaces with `words` every name and text on the board that a user may have chosen. */
function renamed(board: Board, words: string): Board {
  const chosen = new Set(['node', 'rack', 'key', 'value', 'name', 'topic', 'partition', 'from', 'api', 'error']);
  const walk = (value: unknown, key: string): unknown => {
    if (typeof value === 'string') return chosen.has(key) && !/^[bc]\d$/.test(value) ? words : value;
    if (Array.isArray(value)) return value.map((one) => walk(one, key));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, walk(one, name)]));
  };
  return walk(board, '') as Board;
}

describe('words', () => {
  it('are cut where there is no room', () => {
    expect(truncate('orders.placed', 1000, 13)).toBe('orders.placed');
    const short = truncate('orders.placed', 50, 13);
    expect(short).toMatch(/^orde?r?…$/);
    expect(widthOf(short, 13)).toBeLessThanOrEqual(50);
    expect(wrapLines('one two three', 60, 13)).toEqual(['one two', 'three']);
  });

  it('wrap between Chinese characters, and never before a closing sign', () => {
    const text = '领导者崩溃了，控制器选出新的领导者（broker 2）。';
    for (let width = 100; width < 300; width += 7) {
      const wrapped = wrapLines(text, width, 16);
      expect(wrapped.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''));
      for (const line of wrapped) {
        expect(widthOf(line, 16)).toBeLessThanOrEqual(width);
        expect(line).not.toMatch(/^[，。）]|（$/);
      }
    }
  });

  it('break a word that is longer than a line, and end after the most lines', () => {
    expect(wrapLines('mmmmmmm', 30, 10)).toEqual(['mmm', 'mmm', 'm']);
    const long = wrapLines('la réplica '.repeat(100_000), 200, 16);
    expect([long.length, long.at(-1)?.at(-1)]).toEqual([8, '…']);
  });

  it('have the colours of the page', () => {
    expect(palette('light')('ink')).toBe('#1b1e24');
    expect(palette('dark')('ink')).toBe('#eceae4');
    expect(() => palette('light')('no-such')).toThrow();
  });
});
