// Names within the page's sentences, and on the timeline.

import { describe, expect, it } from 'vitest';
import { ownerName } from '../../features/editors/labels';
import { placeNames } from '../../src/panel/rail';
import { isolated } from '../../src/text/names';
import { processName } from '../../src/text/process_name';
import { englishWords, type Words } from '../../src/text/words';

describe('a name in a sentence', () => {
  it('is left alone unless it has a direction of its own', () => {
    for (const name of ['ord-7', '订单', 'pedido ñ', '']) expect(isolated(name)).toBe(name);
    expect(isolated('\u202ex')).toBe('\u2068\u202ex\u2069');
  });

  it('keeps its place in a list', () => {
    const { label } = englishWords.labelsOf('test', ({ text }) => ({ label: text`${['שלום', '42']} lost` }));
    expect(label).toBe('\u2068שלום\u2069, 42 lost');
  });

  it('can neither end its isolate early nor leave it open', () => {
    expect(isolated('\u2069\u202ex')).toBe('\u2068\u202ex\u2069');
    expect(isolated('\u2067x')).toBe('\u2068\u2067x\u2069\u2069');
  });
});

describe("a client's name", () => {
  const standIn = { node: 'producer-acks-1', role: 'producer', name: 'producer', suffix: '', acks: '1' } as const;
  const declared = { node: 'producer-acks-1', role: 'producer', name: 'producer-acks-1' } as const;
  const names = (words: Words) => [
    processName(words, 'producer-acks-1'),
    words.say({ id: 'format-and', args: { others: ['b', 'producer-acks-1'], last: 'x' } }),
    ownerName(words, 'producer', 'producer-acks-1'),
  ];

  it('is the one that the engine gives for the run', async () => {
    await englishWords.loadMessages();
    const ofFreePlay = englishWords.withClients([standIn]);
    expect(names(ofFreePlay)).toEqual(['producer', 'b, producer and x', 'producer (acks=1)']);
    const ofStory = ofFreePlay.withClients([declared]);
    expect(names(ofStory)).toEqual(['producer-acks-1', 'b, producer-acks-1 and x', 'producer-acks-1']);
    expect([ofStory, ofStory.withClients([{ ...standIn }])].map((words) => words === ofFreePlay)).toEqual([
      false,
      true,
    ]);
  });
});

describe('the names on the timeline', () => {
  const shifts = (...xs: number[]) => {
    const moments = xs.map((x) => ({ name: 'crash broker 1', x }));
    const placed = placeNames(moments, 60);
    return moments.map((moment) => placed.get(moment));
  };

  it('are centred, but stay within the rail', () => {
    const [first, middle, last] = shifts(0, 0.5, 1);
    expect(first).toBe(0);
    expect(middle).toBeCloseTo(0.5);
    expect(last).toBeCloseTo(1);
  });

  it('move aside for a more important one, or else are left out', () => {
    const [, beside, between] = shifts(0.5, 0.6, 0.55);
    expect(beside).toBeLessThan(0.5);
    expect(between).toBeUndefined();
  });

  it('keep a gap of 1 em, even if one ends at its dot and the next begins at its own', () => {
    // The name takes 8.4 em of the rail's 60, so at the rail's end it can only lie left of its dot.
    expect(shifts(1, (60 - 8.4 - 0.5) / 60)).toEqual([expect.closeTo(1), undefined]);
    expect(shifts(1, (60 - 8.4 - 1.5) / 60)).toEqual([expect.closeTo(1), expect.closeTo(7.9 / 8.4)]);
  });
});
