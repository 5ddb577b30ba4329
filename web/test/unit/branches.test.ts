// Branches (the alternative runs left by acting in the past): when they arise, their names, switching between them, and that none is lost.
// The engine is a fake whose story begins at `firstPosition`. Its lines fail if they name the broker b9.

import { describe, expect, it } from 'vitest';
import type { Branch } from '../../src/model/branch';
import { Store } from '../../src/model/store';
import '../fixtures/animation_frames';
import { type Faults, fakeHost, firstPosition } from '../fixtures/fake_engine';

function openStore(faults: Faults = {}): Store {
  const store = new Store(fakeHost(faults), () => {});
  store.open(null);
  return store;
}

const stepsShown = (store: Store) => (store.state.shown?.position ?? 0) - firstPosition;
const goToStep = (store: Store, step: number) => store.send({ kind: 'go', position: firstPosition + step });
const act = (store: Store, line: string) => store.send({ kind: 'act', line });
const pause = (store: Store) => store.send({ kind: 'pause' });
const nameOf = ({ title, firstAct: act }: Branch) => title ?? act?.label ?? 'original';
const otherBranches = ({ state: { branches, currentBranch: branch } }: Store) =>
  branches.filter(({ id }) => id !== branch).map(nameOf);
const currentBranch = ({ state: { branches, currentBranch: branch } }: Store) =>
  branches.filter(({ id }) => id === branch).map(nameOf)[0];
const switchTo = (store: Store, name: string) =>
  store.send({ kind: 'return-to', branch: store.state.branches.find((one) => nameOf(one) === name)?.id ?? -1 });

describe('acting in the past', () => {
  it('forks the run: the old branch keeps its name, and the new one is named after the act', () => {
    const store = openStore();
    goToStep(store, 2);
    act(store, 'crash b1');
    expect([currentBranch(store), otherBranches(store)]).toEqual(['crash b1', ['original']]);
    const [original, crashed] = store.state.branches;
    expect(original?.forkPoint).toBeNull();
    expect(crashed?.forkPoint).toEqual({ from: original?.id, position: firstPosition + 2, time: 4_000 });
    pause(store);
    goToStep(store, 1);
    act(store, 'cut b1-b2');
    expect([currentBranch(store), otherBranches(store)]).toEqual(['cut b1-b2', ['original', 'crash b1']]);
  });

  it('makes no branch of a future that has no acts and was never shown', () => {
    const store = openStore();
    store.send({ kind: 'end' });
    act(store, 'crash b1');
    pause(store);
    act(store, 'start b1');
    expect([currentBranch(store), otherBranches(store)]).toEqual(['crash b1', []]);
    expect(store.state.branches[0]?.laterActCount).toBe(1);
  });

  it('changes nothing if the line has an error', () => {
    const store = openStore();
    const original = store.storyText;
    act(store, 'crash b9');
    expect([currentBranch(store), otherBranches(store), store.storyText]).toEqual(['original', [], original]);
  });
});

describe('switching branches', () => {
  it('keeps the time in both directions', () => {
    const store = openStore();
    const original = store.storyText;
    goToStep(store, 1);
    act(store, 'crash b1');
    pause(store);
    const crashed = store.storyText;
    const placeBefore = [stepsShown(store), store.state.shown?.time];
    expect(store.state.branches.find(({ id }) => id === store.state.comparedBranch)?.firstAct).toBeNull();
    switchTo(store, 'original');
    expect([currentBranch(store), otherBranches(store), store.storyText]).toEqual(['original', ['crash b1'], original]);
    expect(store.state.shown?.time).toBe(placeBefore[1]);
    switchTo(store, 'crash b1');
    expect([currentBranch(store), otherBranches(store), store.storyText]).toEqual(['crash b1', ['original'], crashed]);
    expect([stepsShown(store), store.state.shown?.time]).toEqual(placeBefore);
  });

  it('keeps the position before the fork', () => {
    const store = openStore();
    goToStep(store, 4);
    act(store, 'crash b1');
    pause(store);
    goToStep(store, 3);
    switchTo(store, 'original');
    expect(stepsShown(store)).toBe(3);
    goToStep(store, 2);
    switchTo(store, 'crash b1');
    expect(stepsShown(store)).toBe(2);
  });

  it('replays an unloaded branch with all its acts', () => {
    const store = openStore();
    const texts = new Map<string, string | null>();
    for (const step of [1, 2, 3, 4, 5]) {
      goToStep(store, 0);
      switchTo(store, 'original');
      goToStep(store, step - 1);
      act(store, `crash b${step}`);
      pause(store);
      texts.set(`crash b${step}`, store.storyText);
    }
    expect(otherBranches(store)).toHaveLength(5);
    for (const [name, text] of texts) {
      switchTo(store, name);
      expect(store.storyText).toBe(text);
    }
  });
});

describe('nothing is lost', () => {
  it('when the user opens another story and comes back', () => {
    const store = openStore();
    goToStep(store, 2);
    act(store, 'crash b1');
    pause(store);
    const crashed = store.storyText;
    store.open({ name: 'another' });
    expect([store.state.story?.name, currentBranch(store), otherBranches(store)]).toEqual([
      'another',
      'original',
      ['original', 'crash b1'],
    ]);
    store.open({ name: 'the_life_of_a_batch' });
    expect([currentBranch(store), otherBranches(store), stepsShown(store)]).toEqual(['original', ['crash b1'], 0]);
    switchTo(store, 'crash b1');
    expect(store.storyText).toBe(crashed);
    store.open({ name: 'another' });
    switchTo(store, 'crash b1');
    expect([store.state.story?.name, store.storyText]).toEqual(['the_life_of_a_batch', crashed]);
  });

  it('when a broken story is opened', () => {
    const store = openStore();
    act(store, 'crash b1');
    pause(store);
    store.open({ text: 'crash b9' });
    expect(store.state.problem?.kind).toBe('story-broken');
    store.send({ kind: 'recover' });
    expect(otherBranches(store)).toContain('crash b1');
  });

  it('when the engine panics', () => {
    const faults: Faults = {};
    const store = openStore(faults);
    goToStep(store, 2);
    act(store, 'crash b1');
    pause(store);
    const crashed = store.storyText;
    switchTo(store, 'original');
    goToStep(store, 1);
    // The engine panics in the next act.
    faults.trapOnce = 'act';
    act(store, 'crash b2');
    expect(store.state.problem?.kind).toBe('engine-stopped');
    expect([currentBranch(store), otherBranches(store), stepsShown(store)]).toEqual(['original', ['crash b1'], 1]);
    switchTo(store, 'crash b1');
    expect(store.storyText).toBe(crashed);
  });
});

describe("a branch's name", () => {
  it('can be set and cleared', () => {
    const store = openStore();
    act(store, 'crash b1');
    const { currentBranch: branch } = store.state;
    store.send({ kind: 'rename', branch: branch ?? -1, title: '  What if it crashed?  ' });
    expect(currentBranch(store)).toBe('What if it crashed?');
    store.send({ kind: 'rename', branch: branch ?? -1, title: '' });
    expect(currentBranch(store)).toBe('crash b1');
  });
});
