// The store on the fake engine: what each intent does to the state.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Branch } from '../../src/model/branch';
import { initialConsole } from '../../src/model/console';
import type { State } from '../../src/model/state';
import { Store } from '../../src/model/store';
import { type Faults, fakeHost, firstPosition } from '../fixtures/fake_engine';

/** Requested animation frames. They run, and wall time (`now`) passes, only in `runFrames`. */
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

/** Runs frames until none is requested, or until `enough` returns true. */
function runFrames(enough: () => boolean = () => now > 200_000): void {
  while (frames.length > 0 && !enough()) {
    const due = frames;
    frames = [];
    now += 16;
    for (const work of due) work(now);
  }
}

function openStore(faults: Faults = {}): { store: Store; states: State[] } {
  const states: State[] = [];
  const store = new Store(fakeHost(faults), (state) => states.push(state));
  store.open(null);
  return { store, states };
}

/** The number of steps from the beginning of the story to the position on screen. */
const stepsShown = (store: Store) => (store.state.shown?.position ?? 0) - firstPosition;

describe('opening', () => {
  it("starts paused at the story's begin, and answers the default question", () => {
    const { store } = openStore();
    expect(stepsShown(store)).toBe(0);
    expect(store.state.playing).toBeNull();
    store.send({ want: 'details', open: true });
    expect(store.state.shown?.question).toEqual({ kind: 'high-watermark', partition: 'orders.placed-0' });
    expect(store.state.shown?.answer?.chain).toHaveLength(1);
  });

  it.each([
    ['4ms', 2],
    ['0.0055s', 3],
    ['pulled', 3],
    ['nonsense', 0],
  ])('at="%s" opens at step %d', (where, step) => {
    const { store } = openStore();
    store.open({ name: 'the_life_of_a_batch' }, where);
    expect(stepsShown(store)).toBe(step);
  });

  it('reports a broken or unknown story', () => {
    const { store } = openStore();
    store.open({ text: 'crash b9' });
    expect(store.state.trouble).toEqual({
      kind: 'story-broken',
      message: 'line 1, column 7: unknown broker b9; this cluster has b1, b2, b3.',
    });
    store.open({ name: 'nowhere' });
    expect(store.state.trouble).toMatchObject({ kind: 'story-unknown', name: 'nowhere' });
    store.send({ want: 'recover' });
    expect(store.state.trouble).toBeNull();
    expect(stepsShown(store)).toBe(0);
  });
});

/** The runs that are not on screen. */
const others = ({ branches, branch }: State) => branches.filter(({ id }) => id !== branch).map(inWords);
const inWords = ({ act, more }: Branch) =>
  act === null ? 'original' : `${act.label}${more === 0 ? '' : ` and ${more} more`}`;

describe('undoing', () => {
  const undone = ({ state, storyText }: Store) => ({
    text: storyText,
    branches: others(state),
    redo: state.branches.filter(({ id }) => id === state.undone).map(inWords)[0] ?? null,
  });

  it('goes to just before the last act, brings back what was there, and keeps what was undone', () => {
    const { store } = openStore();
    const original = store.storyText;
    store.send({ want: 'go', position: firstPosition + 2 });
    store.send({ want: 'act', line: 'crash b1' });
    runFrames();
    store.send({ want: 'undo' });
    expect(stepsShown(store)).toBe(2);
    expect(undone(store)).toEqual({ text: original, branches: ['crash b1'], redo: 'crash b1' });
    store.send({ want: 'undo' });
    expect(undone(store).text).toBe(original);
  });

  it('undoes and redoes one act at a time', () => {
    const { store } = openStore();
    for (const line of ['crash b1', 'crash b2', 'start b1']) {
      store.send({ want: 'act', line });
      runFrames();
    }
    const whole = store.storyText;
    store.send({ want: 'undo' });
    store.send({ want: 'undo' });
    expect(undone(store)).toMatchObject({ branches: ['original', 'crash b1 and 2 more'] });
    expect(store.storyText?.split('\n').slice(1)).toEqual(['crash b1']);
    store.send({ want: 'redo' });
    expect(store.storyText?.split('\n').slice(1)).toEqual(['crash b1', 'crash b2']);
    store.send({ want: 'redo' });
    expect(store.storyText).toBe(whole);
    expect(store.state.undone).toBeNull();
    store.send({ want: 'redo' });
    expect(store.storyText).toBe(whole);
  });

  it('a new act clears the redo stack, and keeps the undone run as a branch', () => {
    const { store } = openStore();
    store.send({ want: 'act', line: 'crash b1' });
    runFrames();
    store.send({ want: 'undo' });
    store.send({ want: 'act', line: 'crash b2' });
    expect(store.state.undone).toBeNull();
    expect(others(store.state)).toEqual(['original', 'crash b1']);
  });
});

describe('selecting several', () => {
  const [b1, b2] = ([1, 2] as const).map((id) => ({ kind: 'broker', id }) as const);
  const p0 = { kind: 'partition', name: 'orders.placed-0' } as const;

  it('adds processes one by one, and takes them away again', () => {
    const { store } = openStore();
    store.send({ want: 'select', entity: b1 ?? null });
    store.send({ want: 'select', entity: b2 ?? null, add: true });
    expect([store.state.selected, store.state.alsoSelected]).toEqual([b1, [b2]]);
    store.send({ want: 'menu', target: b2 ?? null });
    expect(store.state.menu?.target).toEqual({ kind: 'several', nodes: ['b1', 'b2'] });
    expect(store.state.alsoSelected).toEqual([b2]);
    store.send({ want: 'select', entity: b1 ?? null, add: true });
    expect([store.state.selected, store.state.alsoSelected]).toEqual([b2, []]);
  });

  it('selects any other entity alone, and a plain click replaces the selection', () => {
    const { store } = openStore();
    store.send({ want: 'select', entity: b1 ?? null });
    store.send({ want: 'select', entity: p0, add: true });
    expect([store.state.selected, store.state.alsoSelected]).toEqual([p0, []]);
    store.send({ want: 'select', entity: b1 ?? null });
    store.send({ want: 'select', entity: b2 ?? null, add: true });
    store.send({ want: 'select', entity: b1 ?? null });
    expect([store.state.selected, store.state.alsoSelected]).toEqual([b1, []]);
  });
});

describe('acting by a menu', () => {
  const b1 = { kind: 'broker', id: 1 } as const;

  it('playback pauses while a menu is open, and resumes after the action', () => {
    const { store } = openStore();
    store.send({ want: 'play', direction: 'forwards' });
    store.send({ want: 'menu', target: b1 });
    expect(store.state.playing).toBeNull();
    expect(store.state.selected).toEqual(b1);
    store.send({ want: 'act', line: 'crash b1' });
    expect(store.state.menu).toBeNull();
    expect(store.state.playing).toBe('forwards');
    expect(store.storyText).toContain('crash b1');
  });

  it('an error is shown in its menu, and the input is kept', () => {
    const { store } = openStore();
    store.send({ want: 'menu', target: b1 });
    store.send({ want: 'offer', key: 'x' });
    store.send({ want: 'enter', key: 'x | by', value: 'soon' });
    store.send({ want: 'act', line: 'crash b9' });
    expect(store.state.menu).toMatchObject({ offer: 'x', error: { code: 'unknown-broker' } });
    store.send({ want: 'menu', target: null });
    expect(store.state.formValues).toEqual({ 'x | by': 'soon' });
    expect(others(store.state)).toEqual([]);
  });

  it('describes in the console while it is open', () => {
    const { store } = openStore();
    expect(store.state.shown?.printed).toBeNull();
    store.send({ want: 'console', of: { ...initialConsole, topic: 't' } });
    expect(store.state.shown?.printed?.[0]?.output).toMatch(/^Topic: t\t/);
    store.send({ want: 'close-console' });
    expect(store.state.shown?.printed).toBeNull();
  });

  it('answers another question until something else is selected', () => {
    const { store } = openStore();
    store.send({ want: 'ask', question: { kind: 'high-watermark', partition: 'orders.placed-1' } });
    expect(store.state.shown?.question).toEqual({ kind: 'high-watermark', partition: 'orders.placed-1' });
    store.send({ want: 'select', entity: null });
    expect(store.state.shown?.question).toEqual({ kind: 'high-watermark', partition: 'orders.placed-0' });
  });
});

describe('playing', () => {
  it('goes to the end and back to the begin', () => {
    const { store } = openStore();
    const digest = store.digest;
    store.send({ want: 'play', direction: 'forwards' });
    runFrames(() => stepsShown(store) === 6);
    expect(stepsShown(store)).toBe(6);
    store.send({ want: 'play', direction: 'backwards' });
    runFrames();
    expect(stepsShown(store)).toBe(0);
    expect(store.digest).toBe(digest);
    expect(store.state.playing).toBeNull();
  });

  it('shows every step once on the way, in order', () => {
    const { store, states } = openStore();
    store.send({ want: 'play', direction: 'forwards' });
    runFrames(() => stepsShown(store) === 6);
    const seen = [...new Set(states.map(({ shown }) => (shown?.position ?? firstPosition) - firstPosition))];
    expect(seen.filter((step) => step <= 6)).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });

  it('reports the length of a skipped wait', () => {
    const { store, states } = openStore();
    store.send({ want: 'play', direction: 'forwards' });
    runFrames(() => stepsShown(store) === 6);
    const folds = new Set(states.flatMap(({ skipping }) => skipping?.fold ?? []));
    expect([...folds]).toEqual([22_931_000 - 7_000 - 7_000]);
  });

  it('looks six minutes ahead, then stops and says so', () => {
    const { store } = openStore();
    store.send({ want: 'play', direction: 'forwards' });
    runFrames();
    expect(store.state.stopped).toMatchObject({ looked: 360_000_000, at: store.state.shown?.time });
    expect(store.state.playing).toBeNull();
    expect(stepsShown(store)).toBe(6);
  });

  it('jumps between anchors under reduced motion', () => {
    const { store, states } = openStore();
    store.set({ reducedMotion: true });
    store.send({ want: 'play', direction: 'forwards' });
    runFrames(() => stepsShown(store) === 6);
    // Half a millisecond before an arrival its message is seen on the way.
    const times = new Set(states.flatMap(({ shown }) => (shown === null ? [] : [shown.time])));
    expect([...times].filter((time) => time < 7_000)).toEqual([0, 3_000, 3_500, 4_000, 5_000, 6_000, 6_500]);
  });
});

describe('next', () => {
  it('plays from caption to caption', () => {
    const { store } = openStore();
    const stops: number[] = [];
    for (let i = 0; i < 3; i++) {
      store.send({ want: 'next' });
      runFrames();
      stops.push(stepsShown(store));
    }
    expect(stops).toEqual([2, 3, 5]);
  });

  it('jumps there when it is pressed again on the way', () => {
    const { store } = openStore();
    store.send({ want: 'next' });
    runFrames(() => now > 200);
    store.send({ want: 'next' });
    expect(stepsShown(store)).toBe(2);
    expect(store.state.playing).toBeNull();
  });

  it('offers the next story at the end of this one', () => {
    const { store } = openStore();
    store.send({ want: 'end' });
    expect(store.state.shown?.next).toBe('story');
    store.send({ want: 'next' });
    expect(store.state.story?.name).toBe('another');
  });
});

describe('stepping', () => {
  it('moves one position and announces it', () => {
    const { store } = openStore();
    store.send({ want: 'step', by: 1 });
    expect(store.state.announcement).toBe('');
    runFrames();
    expect(stepsShown(store)).toBe(1);
    expect(store.state.announcement).toContain('orders.placed-0: It is produce-sent.');
    store.send({ want: 'step', by: -1 });
    expect(stepsShown(store)).toBe(0);
    store.send({ want: 'step', by: -1 });
    expect(stepsShown(store)).toBe(0);
  });

  it('plays on when there is no further step yet', () => {
    const { store } = openStore();
    store.send({ want: 'end' });
    store.send({ want: 'step', by: 1 });
    runFrames();
    expect(stepsShown(store)).toBe(7);
  });
});

describe('acting', () => {
  it('sends the draft as a story line and plays on until it is answered', () => {
    const { store } = openStore();
    store.send({ want: 'draft', change: { key: 'ord-7', value: 'x y', partition: 0, acks: '1' } });
    store.send({ want: 'produce' });
    runFrames();
    expect(store.storyText).toContain(
      'produce orders.placed key=ord-7 value="x y" partition=0 acks=1 from=order-service',
    );
    store.send({ want: 'details', open: true });
    expect(store.state.shown?.log.map(({ message }) => message)).toEqual(['It is acted.', 'It is acknowledged.']);
    expect(store.state.draft.key).toBe('ord-8');
  });

  it('keeps what was typed when the line is refused, and says why', () => {
    const { store } = openStore();
    store.send({ want: 'draft', change: { key: 'b9' } });
    store.send({ want: 'produce' });
    expect(store.state.draftError?.message).toContain('unknown broker b9');
    expect(store.state.draft.key).toBe('b9');
    store.send({ want: 'draft', change: { key: 'b1' } });
    expect(store.state.draftError).toBeNull();
  });
});

describe('when the engine panics', () => {
  it('the run is built again with the acts before, and the page says so', () => {
    const { store } = openStore({ trapOnce: 'run-on' });
    store.send({ want: 'produce' });
    const before = store.storyText;
    runFrames();
    expect(store.state.trouble).toMatchObject({ kind: 'engine-stopped', rebuilt: firstPosition + 1 });
    expect(store.storyText).toBe(before);
    expect(store.state.shown).not.toBeNull();
    store.send({ want: 'play', direction: 'forwards' });
    runFrames();
    expect(store.state.shown?.happened.at(-1)?.event.kind).toBe('acknowledged');
  });

  it('the act that caused it is left out', () => {
    const { store } = openStore({ trapOnce: 'act' });
    store.send({ want: 'produce' });
    expect(store.state.trouble).toMatchObject({ kind: 'engine-stopped' });
    expect(store.storyText).not.toContain('produce');
  });
});
