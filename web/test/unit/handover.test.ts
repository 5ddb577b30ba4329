// The switch from a reel to the (fake) engine: which intents wait for the engine, and which the reel serves by itself.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Answer } from '../../src/engine/explain';
import { hostForReel } from '../../src/engine/recorded';
import type { Reel } from '../../src/engine/reel';
import { initialConsole } from '../../src/model/console';
import { Store } from '../../src/model/store';
import { fakeHost, firstPosition } from '../fixtures/fake_engine';
import { viewport } from '../fixtures/viewport';

let frames: ((now: number) => void)[] = [];
let now = 0;

beforeEach(() => {
  frames = [];
  now = 0;
  vi.stubGlobal('requestAnimationFrame', (work: (now: number) => void) => frames.push(work));
  vi.stubGlobal('cancelAnimationFrame', () => {
    frames = [];
  });
});
afterEach(() => vi.unstubAllGlobals());

function runFrames(frameCount = 4_000): void {
  for (let i = 0; i < frameCount && frames.length > 0; i++) {
    const due = frames;
    frames = [];
    now += 16;
    for (const work of due) work(now);
  }
}

/** The fake engine's story on a reel, without the position `missing`. */
function reelWithout(missing: number | null): Reel {
  const { engine } = fakeHost({});
  const [listing, next] = engine.stories();
  if (listing === undefined) throw new Error('the fake engine has a story');
  const session = engine.open(engine.storyText(listing.name));
  const timeline = session.timeline(0);
  const frames: Reel['frames'] = [];
  for (let position = timeline.begin.position; position <= timeline.end.position; position++) {
    const board = session.board(position, viewport);
    const before = frames.at(-1);
    if (position === missing) {
      if (before !== undefined) before.lasts = board.time;
      continue;
    }
    const why = Object.fromEntries(
      board.partitions.map(({ name }) => [name, session.answer({ kind: 'high-watermark', partition: name }) as Answer]),
    );
    const lines = session.log(position, 12).filter((line) => line.position === position);
    frames.push({
      position,
      time: board.time,
      lasts: Number.POSITIVE_INFINITY,
      content: () => ({ board, why, lines }),
    });
  }
  const happened = session.happened(timeline.end.position, 1000);
  const lanes = session.lanes(new Float64Array(), 1, Uint32Array.from(timeline.partitions.keys()), new Uint32Array());
  const [kinds, text] = [engine.momentKinds(), session.text()];
  return {
    engine: '0',
    listing,
    next: next ?? null,
    text,
    kinds,
    timeline,
    lanes,
    happened,
    frames,
  };
}

/** A store on a reel. `wanted` counts its requests for the engine, and `chosen` lists the stories that it asked for. */
function openStore(missing: number | null = null) {
  let wanted = 0;
  const chosen: string[] = [];
  const reel = reelWithout(missing);
  const engineWanted = () => {
    wanted += 1;
  };
  const store = new Store(hostForReel(reel, [], { engineWanted, storyWanted: (name) => chosen.push(name) }), () => {});
  store.open({ name: reel.listing.name });
  return { store, wanted: () => wanted, chosen, host: fakeHost({}) };
}

const stepsShown = (store: Store) => (store.state.shown?.position ?? 0) - firstPosition;

describe('before the engine has loaded', () => {
  it('the story plays to its end and back without asking for the engine', () => {
    const { store, wanted } = openStore();
    store.send({ want: 'details', open: true });
    expect(store.state.shown?.answer?.chain).toHaveLength(1);
    store.send({ want: 'end' });
    const end = stepsShown(store);
    expect(end).toBeGreaterThan(4);
    store.send({ want: 'play', direction: 'backwards' });
    runFrames();
    expect(stepsShown(store)).toBe(0);
    store.send({ want: 'step', by: 1 });
    runFrames();
    expect(stepsShown(store)).toBe(1);
    expect(wanted()).toBe(0);
    expect(store.digest).toBeNull();
  });

  it('what is selected is shown, and asks for the engine', () => {
    const { store, wanted } = openStore();
    store.send({ want: 'select', entity: { kind: 'broker', id: 1 } });
    expect(store.state.selected).toEqual({ kind: 'broker', id: 1 });
    expect(store.state.waiting).toBe(false);
    expect(wanted()).toBe(1);
  });

  it.each([
    [{ want: 'menu', target: { kind: 'broker', id: 1 } }],
    [{ want: 'produce' }],
    [{ want: 'step', by: 1 }],
    [{ want: 'go', position: firstPosition + 1 }],
    [{ want: 'console', of: initialConsole }],
  ] as const)('%o waits, and runs when the engine has loaded', (intent) => {
    const { store, wanted, host } = openStore(firstPosition + 1);
    store.send(intent);
    expect(wanted()).toBe(1);
    expect(store.state.waiting).toBe(true);
    expect(stepsShown(store)).toBe(0);
    store.engineLoaded(host);
    expect(store.state.waiting).toBe(false);
    runFrames(60);
    expect({ ...store.state, at: stepsShown(store) }).toMatchObject(
      {
        menu: { menu: { target: { kind: 'broker', id: 1 } } },
        produce: { playing: 'forwards' },
        step: { at: 1 },
        go: { at: 1 },
        console: { console: { topic: null } },
      }[intent.want],
    );
  });

  it('another story is asked for by its name, and shown in the place of this one', () => {
    const { store, wanted, chosen, host } = openStore();
    const listing = { name: 'another', title: 'Another', summary: '', group: null };
    store.send({ want: 'produce' });
    store.send({ want: 'story', listing });
    expect([chosen, wanted(), store.state.waiting]).toEqual([['another'], 1, true]);
    store.openIn(host, null);
    expect([store.state.waiting, store.state.playing, stepsShown(store)]).toEqual([false, null, 0]);
  });

  it('playing on beyond the end waits', () => {
    const { store, wanted, host } = openStore();
    store.send({ want: 'end' });
    const end = stepsShown(store);
    store.send({ want: 'play', direction: 'forwards' });
    runFrames();
    expect([wanted(), store.state.waiting, stepsShown(store)]).toEqual([1, true, end]);
    store.engineLoaded(host);
    runFrames();
    expect(store.state.stopped).not.toBeNull();
  });

  it('a place that is not on the reel is found by the engine', () => {
    const { store, wanted, host } = openStore(firstPosition + 2);
    store.open({ name: 'the_life_of_a_batch' }, '4ms');
    expect([stepsShown(store), wanted()]).toEqual([1, 1]);
    expect(store.state.shown?.time).toBeLessThan(4_000);
    store.engineLoaded(host);
    expect([stepsShown(store), store.state.shown?.time]).toEqual([2, 4_000]);
  });
});

describe('the engine takes over', () => {
  it('at the place that is shown, with all stories', () => {
    const { store, host } = openStore();
    store.send({ want: 'moment', by: 1 });
    const { position, time, board } = store.state.shown ?? {};
    store.engineLoaded(host);
    expect(store.state.shown).toMatchObject({ position, time });
    expect(store.state.shown?.board).toEqual(board);
    expect(store.state.stories).toEqual(host.engine.stories());
    expect(store.digest).not.toBeNull();
  });

  it('not while the story plays', () => {
    const { store, host } = openStore();
    store.send({ want: 'play', direction: 'forwards' });
    runFrames(5);
    store.engineLoaded(host);
    expect(store.digest).toBeNull();
    store.send({ want: 'pause' });
    expect(store.digest).not.toBeNull();
  });

  it('after a failed download is reported and tried again', () => {
    const { store, wanted, host } = openStore();
    store.send({ want: 'produce' });
    store.engineFailed({ kind: 'engine-did-not-load', detail: 'x' });
    expect(store.state).toMatchObject({ waiting: false, trouble: { kind: 'engine-did-not-load' } });
    store.send({ want: 'moment', by: 1 });
    expect(stepsShown(store)).toBeGreaterThan(0);
    store.send({ want: 'recover' });
    expect([store.state.trouble, wanted()]).toEqual([null, 2]);
    store.engineLoaded(host);
    expect(store.digest).not.toBeNull();
  });

  it('or fails to load, which is not reported while nothing waits for it', () => {
    const { store } = openStore();
    store.engineFailed({ kind: 'no-webassembly' });
    expect(store.state.trouble).toBeNull();
  });
});
