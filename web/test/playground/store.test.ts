// Tests what each intent (a request of the user) does to the store's state; `state.shownRun` is the part of the run on
// screen. The engine is a fake that rejects any story line naming the broker b9. Its default story begins at
// `firstPosition` and has six steps, the last after a long wait. Steps 0, 2 (at 4 ms), 3 (at 5 ms, with the id
// `pulled`) and 5 have captions.

import { describe, expect, it } from 'vitest';
import type { Branch } from '../../src/model/run/branch';
import type { State } from '../../src/model/store/state';
import { Store } from '../../src/model/store/store';
import { englishWords } from '../../src/text/words';
import { elapsedMs, runFrames } from '../fixtures/animation_frames';
import { type Faults, fakeHost, firstPosition } from '../fixtures/fake_engine';

/** `states` collects every state that the store publishes. */
function openStore(faults: Faults = {}): { store: Store; states: State[] } {
  const states: State[] = [];
  const store = new Store(englishWords, fakeHost(faults), (state) => states.push(state));
  store.open(null);
  return { store, states };
}

/** The number of steps from the beginning of the story to the position on screen. */
const stepsShown = (store: Store) => (store.state.shownRun?.position ?? 0) - firstPosition;

describe('opening', () => {
  it("starts paused at the story's beginning", () => {
    const { store } = openStore();
    expect(stepsShown(store)).toBe(0);
    expect(store.state.playing).toBeNull();
  });

  it.each([
    // `at` is a time or the id of a caption.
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
    expect(store.state.problem).toEqual({
      kind: 'story-broken',
      message: 'line 1, column 7: unknown broker b9; this cluster has b1, b2, b3.',
    });
    store.open({ name: 'nowhere' });
    expect(store.state.problem).toMatchObject({ kind: 'story-unknown', name: 'nowhere' });
    store.send({ kind: 'recover' });
    expect(store.state.problem).toBeNull();
    expect(stepsShown(store)).toBe(0);
  });
});

/** The names of the branches (runs that the user can return to) besides the one on screen. */
const otherBranches = ({ branches, currentBranch }: State) =>
  branches.filter(({ id }) => id !== currentBranch).map(branchName);
const branchName = ({ firstAct, laterActCount }: Branch) => {
  if (firstAct === null) return 'original';
  return laterActCount === 0 ? firstAct.label : `${firstAct.label} and ${laterActCount} more`;
};

describe('undoing', () => {
  const undoState = ({ state, storyText }: Store) => ({
    text: storyText,
    branches: otherBranches(state),
    redo: state.branches.filter(({ id }) => id === state.branchToRedo).map(branchName)[0] ?? null,
  });

  it('goes to just before the last act, restores the earlier run, and keeps the undone one as a branch', () => {
    const { store } = openStore();
    const original = store.storyText;
    store.send({ kind: 'go', position: firstPosition + 2 });
    store.send({ kind: 'act', line: 'crash b1' });
    runFrames();
    store.send({ kind: 'undo' });
    expect(stepsShown(store)).toBe(2);
    expect(undoState(store)).toEqual({ text: original, branches: ['crash b1'], redo: 'crash b1' });
    store.send({ kind: 'undo' });
    expect(undoState(store).text).toBe(original);
  });

  it('undoes and redoes one act at a time', () => {
    const { store } = openStore();
    for (const line of ['crash b1', 'crash b2', 'start b1']) {
      store.send({ kind: 'act', line });
      runFrames();
    }
    const withAllActs = store.storyText;
    store.send({ kind: 'undo' });
    store.send({ kind: 'undo' });
    expect(undoState(store)).toMatchObject({ branches: ['original', 'crash b1 and 2 more'] });
    // The fake's story text is one line, followed by the user's acts.
    expect(store.storyText?.split('\n').slice(1)).toEqual(['crash b1']);
    store.send({ kind: 'redo' });
    expect(store.storyText?.split('\n').slice(1)).toEqual(['crash b1', 'crash b2']);
    store.send({ kind: 'redo' });
    expect(store.storyText).toBe(withAllActs);
    expect(store.state.branchToRedo).toBeNull();
    store.send({ kind: 'redo' });
    expect(store.storyText).toBe(withAllActs);
  });

  it('a new act clears the redo stack, and keeps the undone run as a branch', () => {
    const { store } = openStore();
    store.send({ kind: 'act', line: 'crash b1' });
    runFrames();
    store.send({ kind: 'undo' });
    store.send({ kind: 'act', line: 'crash b2' });
    expect(store.state.branchToRedo).toBeNull();
    expect(otherBranches(store.state)).toEqual(['original', 'crash b1']);
  });
});

describe('selecting several', () => {
  const b1 = { kind: 'broker', id: 1 } as const;
  const b2 = { kind: 'broker', id: 2 } as const;
  const p0 = { kind: 'partition', name: 'orders.placed-0' } as const;

  it('adds processes one by one, and removes them again', () => {
    const { store } = openStore();
    store.send({ kind: 'select', entity: b1 });
    store.send({ kind: 'select', entity: b2, add: true });
    expect([store.state.selected, store.state.alsoSelected]).toEqual([b1, [b2]]);
    store.send({ kind: 'menu', target: b2 });
    expect(store.state.menu?.target).toEqual({ kind: 'several', nodes: ['b1', 'b2'] });
    expect(store.state.alsoSelected).toEqual([b2]);
    store.send({ kind: 'select', entity: b1, add: true });
    expect([store.state.selected, store.state.alsoSelected]).toEqual([b2, []]);
  });

  it('selects any other entity alone, and a plain click replaces the selection', () => {
    const { store } = openStore();
    store.send({ kind: 'select', entity: b1 });
    store.send({ kind: 'select', entity: p0, add: true });
    expect([store.state.selected, store.state.alsoSelected]).toEqual([p0, []]);
    store.send({ kind: 'select', entity: b1 });
    store.send({ kind: 'select', entity: b2, add: true });
    store.send({ kind: 'select', entity: b1 });
    expect([store.state.selected, store.state.alsoSelected]).toEqual([b1, []]);
  });
});

describe('acting through a menu', () => {
  const b1 = { kind: 'broker', id: 1 } as const;

  it('playback pauses while a menu is open, and resumes after the action', () => {
    const { store } = openStore();
    store.send({ kind: 'play', direction: 'forwards' });
    store.send({ kind: 'menu', target: b1 });
    expect(store.state.playing).toBeNull();
    expect(store.state.selected).toEqual(b1);
    store.send({ kind: 'act', line: 'crash b1' });
    expect(store.state.menu).toBeNull();
    expect(store.state.playing).toBe('forwards');
    expect(store.storyText).toContain('crash b1');
  });

  it('an error is shown in its menu, and the input is kept', () => {
    const { store } = openStore();
    store.send({ kind: 'menu', target: b1 });
    // Opens the form of the menu entry x, and types into its field `by`.
    store.send({ kind: 'menu-form', key: 'x' });
    store.send({ kind: 'menu-input', key: 'x | by', value: 'soon' });
    store.send({ kind: 'act', line: 'crash b9' });
    expect(store.state.menu).toMatchObject({ formKey: 'x', error: { code: 'unknown-broker' } });
    store.send({ kind: 'menu', target: null });
    expect(store.state.formValues).toEqual({ 'x | by': 'soon' });
    expect(otherBranches(store.state)).toEqual([]);
  });
});

describe('playing', () => {
  it('goes to the end and back to the beginning', () => {
    const { store } = openStore();
    const digest = store.digest;
    store.send({ kind: 'play', direction: 'forwards' });
    runFrames(() => stepsShown(store) === 6);
    expect(stepsShown(store)).toBe(6);
    store.send({ kind: 'play', direction: 'backwards' });
    runFrames();
    expect(stepsShown(store)).toBe(0);
    expect(store.digest).toBe(digest);
    expect(store.state.playing).toBeNull();
  });

  it('shows every step once on the way, in order', () => {
    const { store, states } = openStore();
    store.send({ kind: 'play', direction: 'forwards' });
    runFrames(() => stepsShown(store) === 6);
    const stepsInOrder = [
      ...new Set(states.map(({ shownRun }) => (shownRun?.position ?? firstPosition) - firstPosition)),
    ];
    expect(stepsInOrder.filter((step) => step <= 6)).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });

  it('reports the length of a skipped wait', () => {
    const { store, states } = openStore();
    store.send({ kind: 'play', direction: 'forwards' });
    runFrames(() => stepsShown(store) === 6);
    const skippedWaits = new Set(states.flatMap(({ skipNotice }) => skipNotice?.waitMicros ?? []));
    // The wait lasts from 7 ms to 22.931 s. Its first 3 ms and last 4 ms are played.
    expect([...skippedWaits]).toEqual([22_931_000 - 7_000 - (3_000 + 4_000)]);
  });

  it('searches six minutes past the end for another event, then stops and says so', () => {
    const { store } = openStore();
    store.send({ kind: 'play', direction: 'forwards' });
    runFrames();
    expect(store.state.idleNotice).toMatchObject({ searchedMicros: 360_000_000, time: store.state.shownRun?.time });
    expect(store.state.playing).toBeNull();
    expect(stepsShown(store)).toBe(6);
  });

  it('under reduced motion, shows a few fixed times instead of animating', () => {
    const { store, states } = openStore();
    store.set({ reducedMotion: true });
    store.send({ kind: 'play', direction: 'forwards' });
    runFrames(() => stepsShown(store) === 6);
    // Half a millisecond before an arrival its message is seen on the way.
    const times = new Set(states.flatMap(({ shownRun }) => (shownRun === null ? [] : [shownRun.time])));
    expect([...times].filter((time) => time < 7_000)).toEqual([0, 3_000, 3_500, 4_000, 5_000, 6_000, 6_500]);
  });
});

describe('the Next button', () => {
  it('plays from caption to caption', () => {
    const { store } = openStore();
    const stops: number[] = [];
    for (let i = 0; i < 3; i++) {
      store.send({ kind: 'next' });
      runFrames();
      stops.push(stepsShown(store));
    }
    expect(stops).toEqual([2, 3, 5]);
  });

  it('jumps to the next caption when it is pressed again during playback', () => {
    const { store } = openStore();
    store.send({ kind: 'next' });
    runFrames(() => elapsedMs() > 200);
    store.send({ kind: 'next' });
    expect(stepsShown(store)).toBe(2);
    expect(store.state.playing).toBeNull();
  });

  it('offers the next story at the end of this one', () => {
    const { store } = openStore();
    store.send({ kind: 'end' });
    expect(store.state.shownRun?.nextAction).toBe('story');
    store.send({ kind: 'next' });
    expect(store.state.story?.name).toBe('another');
  });
});

describe('stepping', () => {
  it('moves one position and announces it', () => {
    const { store } = openStore();
    store.send({ kind: 'step', by: 1 });
    expect(store.state.announcement).toBe('');
    runFrames();
    expect(stepsShown(store)).toBe(1);
    expect(store.state.announcement).toContain('orders.placed-0: It is produce-sent.');
    store.send({ kind: 'step', by: -1 });
    expect(stepsShown(store)).toBe(0);
    store.send({ kind: 'step', by: -1 });
    expect(stepsShown(store)).toBe(0);
  });

  it('plays on when there is no further step yet', () => {
    const { store } = openStore();
    store.send({ kind: 'end' });
    store.send({ kind: 'step', by: 1 });
    runFrames();
    expect(stepsShown(store)).toBe(7);
  });
});

describe('acting', () => {
  it('sends the draft (the content of the produce form) as a story line and plays on until it is answered', () => {
    const { store } = openStore();
    store.send({ kind: 'draft', change: { key: 'ord-7', value: 'x y', partition: 0, acks: '1' } });
    store.send({ kind: 'produce' });
    runFrames();
    expect(store.storyText).toContain('produce orders.placed ord-7 x y 0 1');
    expect(store.state.draft.key).toBe('ord-8');
  });

  it('keeps what was typed when the line is rejected, and says why', () => {
    const { store } = openStore();
    store.send({ kind: 'draft', change: { key: 'b9' } });
    store.send({ kind: 'produce' });
    expect(store.state.draftError?.message).toContain('unknown broker b9');
    expect(store.state.draft.key).toBe('b9');
    store.send({ kind: 'draft', change: { key: 'b1' } });
    expect(store.state.draftError).toBeNull();
  });
});

describe('when the engine panics', () => {
  it('the run is rebuilt with the earlier acts, and the page says so', () => {
    // The engine panics once, when the run is extended.
    const { store } = openStore({ trapOnce: 'run-on' });
    store.send({ kind: 'produce' });
    const before = store.storyText;
    runFrames();
    // `rebuilt` is the position up to which the run was restored.
    expect(store.state.problem).toMatchObject({ kind: 'engine-stopped', rebuilt: firstPosition + 1 });
    expect(store.storyText).toBe(before);
    expect(store.state.shownRun).not.toBeNull();
    store.send({ kind: 'play', direction: 'forwards' });
    runFrames();
    const lastEvents = store.read((run, { shownRun }) => shownRun && run.session.log(shownRun.position, 1));
    expect(lastEvents?.at(-1)?.message).toBe('It is acknowledged.');
  });

  it('the act that caused it is left out', () => {
    const { store } = openStore({ trapOnce: 'act' });
    store.send({ kind: 'produce' });
    expect(store.state.problem).toMatchObject({ kind: 'engine-stopped' });
    expect(store.storyText).not.toContain('produce');
  });
});
